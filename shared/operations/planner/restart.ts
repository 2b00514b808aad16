import type { Leaf, LeafGroup } from '../../cluster/certificates/leaves.ts';
import type { HealthCheckResource } from '../../plan/resources/health-check.ts';
import type { Resource } from '../../plan/resources/resource.ts';
import type { RestartedResource } from '../../plan/resources/restarted.ts';
import type { StaticPodsResource } from '../../plan/resources/static-pods.ts';
import type { Site, SiteNode } from '../../cluster/site.ts';
import { resolveEndpoint } from '../../components/chosen.ts';
import { apiPort } from '../../spec/resolve.ts';
import { etcdClientPki, etcdService, etcdServerFiles } from './etcd.ts';
import { apiServerCertificateServed, etcdCertificateServed } from './served-certificates.ts';
import { etcdNodes } from '../../spec/roles.ts';

/** The input for planning a restart. A restart installs nothing, so it needs no bundle. */
export type RestartSite = Pick<Site, 'spec' | 'nodes' | 'masters' | 'first' | 'unreachable' | 'skippedSteps'>;

export const nodeCertificates = (leaves: readonly Leaf[], node: SiteNode, ...groups: LeafGroup[]): Leaf[] =>
  leaves.filter((leaf) => leaf.on?.host === node.name && groups.includes(leaf.group));
/** Builds a health check resource. */
export const healthCheck = (check: HealthCheckResource['check'], timeoutSeconds: number): HealthCheckResource => ({
  kind: 'health-check',
  check,
  timeoutSeconds,
});
export const apiServerUrl = ({ spec }: RestartSite, { nodeAddress }: SiteNode): string =>
  `https://${nodeAddress}:${apiPort(spec)}`;

/** The kubelet's maximum delay before it restarts a container that has exited before, in seconds (MaxContainerBackOff). */
export const maxBackOffSeconds = 300;
/** The API servers of early releases would wait a minute for their open watches. */
const graceSeconds = 10;

/** A control plane component, with the files that its pod reads at start. */
export type Pod = StaticPodsResource['pods'][number];

/** The files that an etcd member in a static pod reads. */
export const etcdPod = ({ layout }: SiteNode): Pod => ({
  component: 'etcd',
  watch: ['ca.crt', 'server.crt', 'server.key', 'peer.crt', 'peer.key'].map((name) => `${layout.kubernetesPki}/etcd/${name}`),
});
/** The endpoint's static pods on a master. */
export const masterEndpointPods = ({ endpoint }: RestartSite['spec']): string[] =>
  (resolveEndpoint(endpoint).pods ?? []).flatMap(({ name, on }) => (on === 'masters' ? [name] : []));
export const etcdCertificateCheck = ({ spec }: RestartSite, { layout }: SiteNode): HealthCheckResource =>
  healthCheck(etcdCertificateServed(layout, etcdClientPki(spec, layout), etcdServerFiles(spec, layout).certificate), 60);
export const etcdQuorum = ({ spec, nodes }: RestartSite, { layout }: SiteNode, seconds: number): HealthCheckResource =>
  healthCheck({ name: 'etcd-quorum', members: etcdNodes({ nodes }).length, pki: etcdClientPki(spec, layout) }, seconds);

/** Builds a node's update: with new etcd certificates or flags, its member restarts before the other changes. */
export function withEtcdRestart(
  site: RestartSite,
  node: SiteNode,
  etcdConfigChanges: readonly Resource[],
  changes: readonly Resource[],
): { readonly etcdChanges: readonly Resource[]; readonly changes: readonly Resource[] } {
  if (etcdConfigChanges.length === 0 || !node.etcd) return { etcdChanges: [], changes: [...etcdConfigChanges, ...changes] };
  const restart = site.spec.etcd.topology === 'external' ? etcdService(site, node) : staticPods(node, [etcdPod(node)]);
  return { etcdChanges: [...etcdConfigChanges, restart], changes: [etcdCertificateCheck(site, node), ...changes] };
}

/**
 * Stops the API server beside a member if it is older than this file. etcd waits 7 s for the watches of a running API server before it
 * exits, so this comes just before etcd's restart, and after the API server's own files.
 */
export const stopApiServer = ({ hostname, master, etcd }: SiteNode, watch: string): RestartedResource[] =>
  master && etcd
    ? [
        {
          kind: 'restarted',
          containers: [{ namespace: 'kube-system', pod: `kube-apiserver-${hostname}`, container: 'kube-apiserver' }],
          watch,
          graceSeconds,
        },
      ]
    : [];

/** Lets another controller manager take over at once, after this master's was restarted. */
export const releaseStaleLease = ({ hostname }: Pick<SiteNode, 'hostname'>, server: string): HealthCheckResource =>
  healthCheck({ name: 'stale-lease-released', node: hostname, server }, 60);

/** Whether the API server of a node uses any of these certificates. */
export const affectsApiServer = (leaves: readonly Leaf[], node: SiteNode): boolean =>
  node.master && nodeCertificates(leaves, node, 'etcd', 'apiserver', 'front-proxy').length > 0;

/** Health checks: the node's API server, if it has one, is ready and, if `leaves` affect it, serves the certificate that is on disk. */
export const apiServerReady = (
  site: RestartSite,
  node: SiteNode,
  leaves: readonly Leaf[],
  seconds = 120,
): HealthCheckResource[] => [
  ...(node.master ? [healthCheck({ name: 'api-servers-ready', servers: [apiServerUrl(site, node)] }, seconds)] : []),
  ...(affectsApiServer(leaves, node) ? [healthCheck(apiServerCertificateServed(node.layout, apiServerUrl(site, node)), 60)] : []),
];

/** A resource that restarts these static pods if their watched files have changed. */
export const staticPods = ({ hostname }: SiteNode, pods: StaticPodsResource['pods']): StaticPodsResource => ({
  kind: 'static-pods',
  node: hostname,
  pods,
  graceSeconds,
  timeoutSeconds: maxBackOffSeconds + 30,
});
