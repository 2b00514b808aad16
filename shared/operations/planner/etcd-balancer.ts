import { archOf, requireImage } from '../../bundle/resources.ts';
import { type Site, type SiteNode } from '../../cluster/site.ts';
import {
  etcdBalancer,
  etcdBalancerConfiguration,
  etcdBalancerFiles,
  etcdBalancerImage,
  etcdBalancerPod,
} from '../../components/etcd-balancer/balancer.ts';
import { layout } from '../../model/layout.ts';
import type { Resource } from '../../plan/resources/resource.ts';
import type { StepDraft } from './step.ts';
import { stepId } from '../../plan/step-draft.ts';
import * as core from '../../plan/steps/core.ts';
import { etcdFiles } from '../../spec/etcd-files.ts';
import { etcdNodes } from '../../spec/roles.ts';
import type { NamedNode } from '../../spec/resolve.ts';

/** The list of members, and the reload that applies it. It leaves out those that are to be moved out. */
export function etcdBalancerMembers(nodes: readonly NamedNode[]): Resource[] {
  const members = nodes.filter(({ roles }) => roles.includes('etcd'));
  const { text, revision } = etcdBalancerConfiguration(members.map(({ nodeAddress }) => nodeAddress).sort());
  return [
    { kind: 'file', path: etcdBalancerFiles.config, mode: 0o644, content: text },
    { kind: 'reload', container: etcdBalancer.name, noted: etcdBalancerFiles.revision, revision, timeoutSeconds: 60 },
  ];
}

/** The static pod through which a master without a member reaches etcd. */
export const etcdBalancerResources = (site: Site, node: SiteNode): Resource[] => [
  ...etcdBalancerMembers([...site.nodes, ...site.unreachable]),
  { kind: 'directory', path: layout.staticPods, mode: 0o755 },
  {
    kind: 'file',
    path: etcdBalancerFiles.pod,
    mode: 0o600,
    content: etcdBalancerPod(requireImage(site.bundle, archOf(node), etcdBalancerImage).name, etcdFiles(site.spec)),
  },
];

/** A new member is listed only once it votes: etcd 3.5 reports a learner as ready, although it serves no request. */
export const etcdBalancers = (site: Site): StepDraft[] =>
  site.masters
    .filter(({ etcd }) => !etcd)
    .map((node) => ({
      phase: 'etcd',
      kind: core.etcdBalancer,
      node,
      needs: [stepId(core.certificates, node), ...etcdNodes(site).map((member) => stepId(core.etcdPromoteLearner, member))],
      resources: etcdBalancerResources(site, node),
      membership: { dependsOn: 'masters', resources: etcdBalancerMembers([...site.nodes, ...site.unreachable]) },
    }));
