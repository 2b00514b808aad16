import type { Leaf, LeafGroup } from '../../cluster/certificates/leaves.ts';
import type { HealthCheckResource } from '../../plan/resources/health-check.ts';
import type { Resource } from '../../plan/resources/resource.ts';
import type { StaticPodsResource } from '../../plan/resources/static-pods.ts';
import type { Site, SiteNode } from '../../cluster/site.ts';
import { apiPort } from '../../spec/resolve.ts';
import { etcdClientPkiOf, etcdService, etcdServerFilesOf } from './etcd.ts';
import { apiServerServes, etcdServes } from './serving.ts';

/** The input for planning a restart. A restart installs nothing, so it needs no bundle. */
export type RenewalSite = Pick<Site, 'spec' | 'nodes' | 'masters' | 'first' | 'away'>;

export const of = (leaves: readonly Leaf[], node: SiteNode, ...groups: LeafGroup[]): Leaf[] =>
  leaves.filter((leaf) => leaf.on?.host === node.name && groups.includes(leaf.group));
export const healthCheck = (check: HealthCheckResource['proof'], timeoutSeconds: number): HealthCheckResource => ({
  kind: 'proof',
  proof: check,
  timeoutSeconds,
});
export const api = ({ spec }: RenewalSite, { nodeAddress }: SiteNode): string => `https://${nodeAddress}:${apiPort(spec)}`;

/** A control plane component, with the files that its pod reads at start. */
export type Pod = StaticPodsResource['pods'][number];

/** The files that an etcd member in a static pod reads. */
export const etcdPod = ({ layout }: SiteNode): Pod => ({
  component: 'etcd',
  watch: ['server.crt', 'server.key', 'peer.crt', 'peer.key'].map((name) => `${layout.kubernetesPki}/etcd/${name}`),
});
export const etcdServesNew = ({ spec }: RenewalSite, { layout }: SiteNode): HealthCheckResource =>
  healthCheck(etcdServes(layout, etcdClientPkiOf(spec, layout), etcdServerFilesOf(spec, layout).certificate), 60);
export const etcdQuorum = ({ spec, masters }: RenewalSite, { layout }: SiteNode, seconds: number): HealthCheckResource =>
  healthCheck({ name: 'etcd-quorum', members: masters.length, pki: etcdClientPkiOf(spec, layout) }, seconds);

/** Builds a master's update: if there are new etcd certificates or flags, its member restarts before the other changes. */
export function withEtcdRestart(
  site: RenewalSite,
  node: SiteNode,
  settings: readonly Resource[],
  changes: readonly Resource[],
): { readonly etcdChanges: readonly Resource[]; readonly changes: readonly Resource[] } {
  if (settings.length === 0) return { etcdChanges: [], changes };
  const restart = site.spec.etcd.topology === 'external' ? etcdService(site, node) : staticPods(node, [etcdPod(node)]);
  return { etcdChanges: [...settings, restart], changes: [etcdServesNew(site, node), ...changes] };
}

/** Whether the API server of a node uses any of these certificates. */
export const isServing = (leaves: readonly Leaf[], node: SiteNode): boolean =>
  of(leaves, node, 'etcd', 'apiserver', 'front-proxy').length > 0;

export const apiServerReady = (
  site: RenewalSite,
  node: SiteNode,
  leaves: readonly Leaf[],
  seconds = 120,
): HealthCheckResource[] => [
  healthCheck({ name: 'api-servers-ready', servers: [api(site, node)] }, seconds),
  ...(isServing(leaves, node) ? [healthCheck(apiServerServes(node.layout, api(site, node)), 60)] : []),
];

export const staticPods = ({ hostname }: SiteNode, pods: StaticPodsResource['pods']): StaticPodsResource => ({
  kind: 'static-pods',
  node: hostname,
  pods,
  graceSeconds: 10,
  timeoutSeconds: 240,
});
