// How a node that has been an etcd member becomes one again, as a learner without data.
import type { Site, SiteNode } from '../../cluster/site.ts';
import { type Content, deferredInitialCluster } from '../../model/content.ts';
import type { EtcdMemberName } from '../../model/etcd-member.ts';
import { barqueFiles } from '../../model/layout.ts';
import { isObject } from '../../model/merge.ts';
import { rewriteYaml } from '../../model/text/edit-yaml.ts';
import { findEtcdContainer } from '../../model/text/static-pod.ts';
import { parseFirstDocument } from '../../model/text/yaml-documents.ts';
import type { EtcdMemberResource } from '../../plan/resources/etcd-member.ts';
import type { Resource } from '../../plan/resources/resource.ts';
import { etcdClientPki, etcdLearnerProbe, etcdService } from './etcd.ts';

/** Marks the place of the members in a text. It needs no quotes in YAML. */
const members = 'MEMBERS-AT-JOIN';

/**
 * Rewrites a member's environment file or manifest so that it joins an existing cluster. Manual edits stay. etcd exits unless
 * `--initial-cluster` has exactly its current members, so these are read when the file is written.
 */
export const withJoinSettings = (settings: string, member: EtcdMemberName): Content =>
  (findEtcdContainer(settings) ? withJoinFlags(settings) : withJoinVariables(settings))
    .split(members)
    .flatMap((text, index) => (index === 0 ? [text] : [deferredInitialCluster(member), text]));

const withJoinVariables = (environment: string): string =>
  environment
    .replace(/^[ \t]*ETCD_INITIAL_CLUSTER_STATE[ \t]*=.*(\r?\n|\r|$)/gm, '')
    .replace(/^[ \t]*ETCD_INITIAL_CLUSTER[ \t]*=.*$/gm, `ETCD_INITIAL_CLUSTER=${members}\nETCD_INITIAL_CLUSTER_STATE=existing`);

const withJoinFlags = (manifest: string): string =>
  rewriteYaml(manifest, replaceJoinFlags(parseFirstDocument(manifest)), 'manifest');

const nameOfFlag = (word: unknown): string | undefined => (typeof word === 'string' ? word.split('=')[0] : undefined);

/** Replaces the two flags in any `command` or `args`. A flag's value may be the next item. */
function replaceJoinFlags(value: unknown): unknown {
  if (isObject(value)) return Object.fromEntries(Object.entries(value).map(([key, inner]) => [key, replaceJoinFlags(inner)]));
  if (!Array.isArray(value)) return value;
  const [list, state] = ['--initial-cluster', '--initial-cluster-state'];
  return value.flatMap((item: unknown, index) => {
    if (nameOfFlag(item) === list) return [`${list}=${members}`, `${state}=existing`];
    const isReplaced = nameOfFlag(item) === state || value[index - 1] === list || value[index - 1] === state;
    return isReplaced ? [] : [replaceJoinFlags(item)];
  });
}

/** A member's entry in etcd's member list. @param through the node whose member changes it */
export const memberEntry = (
  { spec }: Pick<Site, 'spec'>,
  through: SiteNode,
  member: EtcdMemberName,
  wanted: EtcdMemberResource['wanted'],
): EtcdMemberResource => ({
  kind: 'etcd-member',
  member,
  wanted,
  pki: etcdClientPki(spec, through.layout),
  // a learner may have to receive gigabytes over a slow link
  timeoutSeconds: wanted === 'voter' ? 3600 : 120,
});

/** Starts an external member as a learner. Its unit starts without data only while the marker exists. */
export const startExternalLearner = (site: Pick<Site, 'spec' | 'nodes' | 'cluster'>, node: SiteNode): Resource[] => [
  { kind: 'file', path: barqueFiles.etcdBootstrapMarker, mode: 0o600, content: `${site.cluster}\n` },
  { ...etcdService(site, node), readinessProbe: etcdLearnerProbe(site, node) },
];
