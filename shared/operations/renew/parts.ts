import * as renewal from '../../plan/steps/renewal.ts';
import { kubeletClient, type Leaf, type LeafGroup } from '../../cluster/certificates/leaves.ts';
import { registryOf } from '../../components/chosen.ts';
import { layout } from '../../model/layout.ts';
import type { StepId } from '../../plan/plan.ts';
import type { HealthCheckResource } from '../../plan/resources/health-check.ts';
import type { Resource } from '../../plan/resources/resource.ts';
import type { StaticPodsResource } from '../../plan/resources/static-pods.ts';
import type { Site, SiteNode } from '../../cluster/site.ts';
import { etcdFiles } from '../../spec/etcd-files.ts';
import { apiPort } from '../../spec/resolve.ts';
import { etcdClientPkiOf, etcdService } from '../planner/etcd.ts';
import { kubeletServing } from '../planner/kubelet.ts';
import { filesOf, renewedClient } from '../planner/leaf-files.ts';
import type { StepDraft } from '../planner/step.ts';
import { apiServerServes, etcdServes, kubeletServes } from './serving.ts';

/** What a renewal is planned from. There is no bundle, since no program is installed. */
export type RenewalSite = Pick<Site, 'spec' | 'nodes' | 'masters' | 'first' | 'away'>;

export const of = (leaves: readonly Leaf[], node: SiteNode, ...groups: LeafGroup[]): Leaf[] =>
  leaves.filter((leaf) => leaf.on?.host === node.name && groups.includes(leaf.group));
export const controlPlaneLeaves = (leaves: readonly Leaf[], node: SiteNode) =>
  of(leaves, node, 'etcd', 'apiserver', 'front-proxy', 'kubeconfigs', 'registry');

export const healthCheck = (what: HealthCheckResource['proof'], timeoutSeconds: number): HealthCheckResource => ({
  kind: 'proof',
  proof: what,
  timeoutSeconds,
});
export const api = ({ spec }: RenewalSite, { nodeAddress }: SiteNode): string => `https://${nodeAddress}:${apiPort(spec)}`;

/** A component of the control plane, with the files that its pod reads at the start. */
type Pod = StaticPodsResource['pods'][number];

const stackedDirectory = `${layout.kubernetesPki}/etcd`;
/** The files that an etcd member in a static pod reads. */
export const etcdPod: Pod = {
  component: 'etcd',
  watch: ['server', 'peer'].flatMap((name) => [`${stackedDirectory}/${name}.crt`, `${stackedDirectory}/${name}.key`]),
};
export const etcdServesNew = ({ spec }: RenewalSite): HealthCheckResource =>
  healthCheck(
    etcdServes(
      etcdClientPkiOf(spec),
      spec.etcd.topology === 'external' ? etcdFiles(spec).server.certificate : `${stackedDirectory}/server.crt`,
    ),
    60,
  );
export const etcdQuorum = ({ spec, masters }: RenewalSite, seconds: number): HealthCheckResource =>
  healthCheck({ name: 'etcd-quorum', members: masters.length, pki: etcdClientPkiOf(spec) }, seconds);

/** The turn of a master whose etcd member restarts with new certificates or flags, if there are any, before the other changes. */
export function withEtcdRestart(
  site: RenewalSite,
  node: SiteNode,
  settings: readonly Resource[],
  changes: readonly Resource[],
): { readonly etcdChanges: readonly Resource[]; readonly changes: readonly Resource[] } {
  if (settings.length === 0) return { etcdChanges: [], changes };
  const restart = site.spec.etcd.topology === 'external' ? etcdService(site, node) : staticPods(node, [etcdPod]);
  return { etcdChanges: [...settings, restart], changes: [etcdServesNew(site), ...changes] };
}

/** The components that serve with the API server's certificates or use the kubeconfigs. */
export function controlPlanePods({ spec }: RenewalSite, node: SiteNode, leaves: readonly Leaf[]): Pod[] {
  const { kubernetesPki } = layout;
  const kubeconfigs = of(leaves, node, 'kubeconfigs').length > 0;
  const pair = (path: string) => [`${path}.crt`, `${path}.key`];
  const { client } = etcdFiles(spec);
  const etcdClient =
    spec.etcd.topology === 'external' ? [client.certificate, client.key] : pair(`${kubernetesPki}/apiserver-etcd-client`);
  const read = ['apiserver', 'apiserver-kubelet-client', 'front-proxy-client'].map((name) => `${kubernetesPki}/${name}`);
  return [
    // it reloads most certificates itself, but not for open connections and not for its requests to itself
    ...(isServing(leaves, node) ? [{ component: 'kube-apiserver', watch: [...read.flatMap(pair), ...etcdClient] }] : []),
    ...(kubeconfigs
      ? ['controller-manager', 'scheduler'].map((name) => ({
          component: `kube-${name}`,
          watch: [`/etc/kubernetes/${name}.conf`],
        }))
      : []),
  ];
}

/** Whether the API server of a node uses any of these certificates. */
export const isServing = (leaves: readonly Leaf[], node: SiteNode): boolean =>
  of(leaves, node, 'etcd', 'apiserver', 'front-proxy').length > 0;

export function apiServerResources(site: RenewalSite, node: SiteNode, leaves: readonly Leaf[]): Resource[] {
  const pods = controlPlanePods(site, node, leaves);
  return [
    ...of(leaves, node, 'apiserver', 'front-proxy', 'kubeconfigs').flatMap(filesOf),
    ...(pods.length === 0 ? [] : [staticPods(node, pods)]),
    ...apiServerReady(site, node, leaves),
  ];
}

export const apiServerReady = (
  site: RenewalSite,
  node: SiteNode,
  leaves: readonly Leaf[],
  seconds = 120,
): HealthCheckResource[] => [
  healthCheck({ name: 'api-servers-ready', servers: [api(site, node)] }, seconds),
  ...(isServing(leaves, node) ? [healthCheck(apiServerServes(api(site, node)), 60)] : []),
];

export function registryResources({ spec }: RenewalSite, node: SiteNode, leaves: readonly Leaf[]): Resource[] {
  const files = of(leaves, node, 'registry').flatMap(filesOf);
  return files.length === 0 ? [] : [...files, ...(registryOf(spec.registry).serves?.renewed(node) ?? [])];
}

export const staticPods = ({ hostname }: SiteNode, pods: StaticPodsResource['pods']): StaticPodsResource => ({
  kind: 'static-pods',
  node: hostname,
  pods,
  graceSeconds: 10,
  timeoutSeconds: 240,
});

/** The kubelet renews its client certificate itself, but late, and never its serving certificate. Both are replaced here. */
export function kubeletResources({ spec }: RenewalSite, node: SiteNode, leaves: readonly Leaf[]): Resource[] {
  const files = of(leaves, node, 'kubelet').flatMap(filesOf);
  if (files.length === 0) return [];
  const serves = kubeletServing(spec);
  return [
    ...files,
    { kind: 'link', path: kubeletClient, to: renewedClient, unlessPresent: false },
    {
      kind: 'service',
      unit: layout.kubeletUnit,
      started: true,
      watch: files.map((file) => file.path),
      ...(serves && { serves }),
    },
    ...(servesKept(spec) ? [healthCheck(kubeletServes(node.nodeAddress), 60)] : []),
  ];
}

/** Whether the kubelets serve the certificate that is in their directory: the site's own settings may give them another one. */
const servesKept = ({ merge: { kubeadm } }: RenewalSite['spec']): boolean =>
  kubeadm.kubelet['serverTLSBootstrap'] !== true && kubeadm.kubelet['tlsCertFile'] === undefined;

export function kubeletStep(site: RenewalSite, node: SiteNode, leaves: readonly Leaf[], needs: readonly StepId[]): StepDraft {
  return {
    phase: 'certificates',
    kind: renewal.renewKubelet,
    node,
    needs,
    resources: [
      ...kubeletResources(site, node, leaves),
      ...(site.masters.includes(node) ? [healthCheck({ name: 'api-servers-ready', servers: [api(site, node)] }, 120)] : []),
    ],
  };
}
