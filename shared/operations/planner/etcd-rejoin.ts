// How a master that has been an etcd member becomes one again, as a learner without data.
import type { Site, SiteNode } from '../../cluster/site.ts';
import { type Content, deferredInitialCluster } from '../../model/content.ts';
import type { EtcdMemberName } from '../../model/etcd-member.ts';
import { barqueFiles } from '../../model/layout.ts';
import { isObject } from '../../model/merge.ts';
import { findEtcdContainer } from '../../model/text/static-pod.ts';
import { parseFirstDocument } from '../../model/text/yaml-documents.ts';
import { yaml } from '../../model/text/yaml.ts';
import type { EtcdMemberResource } from '../../plan/resources/etcd-member.ts';
import type { Resource } from '../../plan/resources/resource.ts';
import { etcdClientPki, etcdLearnerProbe, etcdService } from './etcd.ts';

const initialClusterItem = /^( *- +)["']?--initial-cluster=.*$/gm;

/** Writes a manifest in JSON or flow style again with one flag in each line. Other text stays, with its comments. */
function inBlockStyle(settings: string): string {
  const manifest = settings.search(initialClusterItem) < 0 && findEtcdContainer(settings) && parseFirstDocument(settings);
  return isObject(manifest) ? yaml(manifest) : settings;
}

/**
 * Rewrites a member's environment file or manifest so that it joins an existing cluster. Manual edits stay. etcd exits unless
 * `--initial-cluster` has exactly its current members, so these are read when the file is written.
 */
export const withJoinSettings = (settings: string, member: EtcdMemberName): Content =>
  inBlockStyle(settings)
    .replace(/^[ \t]*(ETCD_INITIAL_CLUSTER_STATE[ \t]*=|- +["']?--initial-cluster-state=).*(\r?\n|\r|$)/gm, '')
    .replace(/^[ \t]*ETCD_INITIAL_CLUSTER[ \t]*=.*$/gm, 'ETCD_INITIAL_CLUSTER=\0\nETCD_INITIAL_CLUSTER_STATE=existing')
    .replace(initialClusterItem, '$1--initial-cluster=\0\n$1--initial-cluster-state=existing')
    .split(/(?<=(?:ETCD_INITIAL_CLUSTER|--initial-cluster)=)\0/)
    .flatMap((text, index) => (index === 0 ? [text] : [deferredInitialCluster(member), text]));

/** A member's entry in etcd's member list. @param through the master whose member changes it */
export const memberEntry = (
  { spec }: Pick<Site, 'spec'>,
  through: SiteNode,
  member: EtcdMemberName,
  wanted: EtcdMemberResource['wanted'],
): EtcdMemberResource => ({
  ...{ kind: 'etcd-member', member, wanted, pki: etcdClientPki(spec, through.layout) },
  // a learner may have to receive gigabytes over a slow link
  timeoutSeconds: wanted === 'voter' ? 3600 : 120,
});

/** Starts an external member as a learner. Its unit starts without data only while the marker exists. */
export const startExternalLearner = (site: Pick<Site, 'spec' | 'masters' | 'cluster'>, node: SiteNode): Resource[] => [
  { kind: 'file', path: barqueFiles.etcdBootstrapMarker, mode: 0o600, content: `${site.cluster}\n` },
  { ...etcdService(site, node), readinessProbe: etcdLearnerProbe(site, node) },
];
