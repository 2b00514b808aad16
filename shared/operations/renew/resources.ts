import * as renewal from '../../plan/steps/renewal.ts';
import { kubeletClient, type Leaf } from '../../cluster/certificates/leaves.ts';
import { registryOf } from '../../components/chosen.ts';
import type { StepId } from '../../plan/plan.ts';
import type { Resource } from '../../plan/resources/resource.ts';
import type { SiteNode } from '../../cluster/site.ts';
import { kubeletServing } from '../planner/kubelet.ts';
import { filesOf, renewedClient } from '../planner/leaf-files.ts';
import type { StepDraft } from '../planner/step.ts';
import { kubeletServes } from '../planner/serving.ts';
import { type RenewalSite, of, healthCheck, api, type Pod, isServing, apiServerReady, staticPods } from '../planner/restart.ts';
import { etcdFilesOn } from '../../spec/etcd-files.ts';

export const controlPlaneLeaves = (leaves: readonly Leaf[], node: SiteNode) =>
  of(leaves, node, 'etcd', 'apiserver', 'front-proxy', 'kubeconfigs', 'registry');

/** The components that serve with the API server's certificates or use the kubeconfigs. */
export function controlPlanePods({ spec }: RenewalSite, node: SiteNode, leaves: readonly Leaf[]): Pod[] {
  const { kubernetesPki, controllerManagerConf, schedulerConf } = node.layout;
  const renewsKubeconfigs = of(leaves, node, 'kubeconfigs').length > 0;
  const pair = (path: string) => [`${path}.crt`, `${path}.key`];
  const { client } = etcdFilesOn(spec, node.layout);
  const etcdClient =
    spec.etcd.topology === 'external' ? [client.certificate, client.key] : pair(`${kubernetesPki}/apiserver-etcd-client`);
  const apiServerKeyPairs = ['apiserver', 'apiserver-kubelet-client', 'front-proxy-client'].map(
    (name) => `${kubernetesPki}/${name}`,
  );
  return [
    // it reloads most certificates itself, but not for open connections and not for its requests to itself
    ...(isServing(leaves, node)
      ? [{ component: 'kube-apiserver', watch: [...apiServerKeyPairs.flatMap(pair), ...etcdClient] }]
      : []),
    ...(renewsKubeconfigs
      ? [
          { component: 'kube-controller-manager', watch: [controllerManagerConf] },
          { component: 'kube-scheduler', watch: [schedulerConf] },
        ]
      : []),
  ];
}

export function apiServerResources(site: RenewalSite, node: SiteNode, leaves: readonly Leaf[]): Resource[] {
  const pods = controlPlanePods(site, node, leaves);
  return [
    ...of(leaves, node, 'apiserver', 'front-proxy', 'kubeconfigs').flatMap(filesOf),
    ...(pods.length === 0 ? [] : [staticPods(node, pods)]),
    ...apiServerReady(site, node, leaves),
  ];
}

export function registryResources({ spec }: RenewalSite, node: SiteNode, leaves: readonly Leaf[]): Resource[] {
  const files = of(leaves, node, 'registry').flatMap(filesOf);
  return files.length === 0 ? [] : [...files, ...(registryOf(spec.registry).serves?.renewed(node) ?? [])];
}

/** The kubelet renews its client certificate itself, but late, and never its serving certificate. Both are replaced here. */
export function kubeletResources({ spec }: RenewalSite, node: SiteNode, leaves: readonly Leaf[]): Resource[] {
  const files = of(leaves, node, 'kubelet').flatMap(filesOf);
  if (files.length === 0) return [];
  const serves = kubeletServing(spec, node.layout);
  const client = kubeletClient(node.layout);
  return [
    ...files,
    { kind: 'link', path: client, to: renewedClient(client), unlessPresent: false },
    {
      kind: 'service',
      unit: node.layout.kubeletUnit,
      started: true,
      watch: files.map((file) => file.path),
      ...(serves && { serves }),
    },
    ...(servesDefaultCertificate(spec) ? [healthCheck(kubeletServes(node.layout, node.nodeAddress), 60)] : []),
  ];
}

/** Whether the kubelets serve the certificate in their own directory. The spec's kubelet settings may select another one. */
const servesDefaultCertificate = ({ merge: { kubeadm } }: RenewalSite['spec']): boolean =>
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
