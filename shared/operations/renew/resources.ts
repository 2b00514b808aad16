import * as renewal from '../../plan/steps/renewal.ts';
import { kubeletClientCertPath, type Leaf } from '../../cluster/certificates/leaves.ts';
import { resolveRegistry } from '../../components/chosen.ts';
import type { Resource } from '../../plan/resources/resource.ts';
import { stepId } from '../../plan/step-draft.ts';
import type { SiteNode } from '../../cluster/site.ts';
import { etcdServerFiles } from '../planner/etcd.ts';
import type { NodeUpdate } from '../planner/rolling-update.ts';
import { kubeletHealthProbe } from '../planner/kubelet.ts';
import { leafCertificateFiles, renewedClientCertificatePath } from '../planner/leaf-files.ts';
import type { StepDraft } from '../planner/step.ts';
import { kubeletCertificateServed } from '../planner/served-certificates.ts';
import {
  type RestartSite,
  nodeCertificates,
  healthCheck,
  apiServerUrl,
  type Pod,
  affectsApiServer,
  apiServerReady,
  etcdCertificateCheck,
  staticPods,
  stopApiServer,
  withEtcdRestart,
} from '../planner/restart.ts';
import { etcdFilesOn } from '../../spec/etcd-files.ts';

// Builds the resources that install renewed leaf certificates (`leaves`) on a node and restart the components that use them.

export const controlPlaneLeaves = (leaves: readonly Leaf[], node: SiteNode) =>
  nodeCertificates(leaves, node, 'etcd', 'apiserver', 'front-proxy', 'kubeconfigs', 'registry');

/** The components that serve with the API server's certificates or use the kubeconfigs. */
export function controlPlanePods({ spec }: RestartSite, node: SiteNode, leaves: readonly Leaf[]): Pod[] {
  const { kubernetesPki, controllerManagerConf, schedulerConf } = node.layout;
  const renewsKubeconfigs = nodeCertificates(leaves, node, 'kubeconfigs').length > 0;
  const pair = (path: string) => [`${path}.crt`, `${path}.key`];
  const { client } = etcdFilesOn(spec, node.layout);
  const etcdClient =
    spec.etcd.topology === 'external' ? [client.certificate, client.key] : pair(`${kubernetesPki}/apiserver-etcd-client`);
  const apiServerKeyPairs = ['apiserver', 'apiserver-kubelet-client', 'front-proxy-client'].map(
    (name) => `${kubernetesPki}/${name}`,
  );
  return [
    // kube-apiserver reloads most certificates, but not for open connections or its loopback client
    ...(affectsApiServer(leaves, node)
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

/**
 * A master's part of a rolling renewal. etcd reads its own certificates at each handshake (GetCertificate in
 * client/pkg/transport/listener.go), so a stacked member keeps running. An external member is restarted: its unit is stamped with
 * the files that it started with, and an apply would restart it otherwise.
 */
export function masterChanges(site: RestartSite, node: SiteNode, leaves: readonly Leaf[]): Omit<NodeUpdate, 'releasesVip'> {
  const { spec } = site;
  const pods = controlPlanePods(site, node, leaves);
  const files = nodeCertificates(leaves, node, 'etcd', 'apiserver', 'front-proxy', 'kubeconfigs').flatMap(leafCertificateFiles);
  const restarts = [
    ...(pods.length === 0 ? [] : [staticPods(node, pods)]),
    ...apiServerReady(site, node, leaves),
    ...registryResources(site, node, leaves),
  ];
  if (nodeCertificates(leaves, node, 'etcd').length === 0) return { changes: [...files, ...restarts] };
  if (spec.etcd.topology === 'stacked') return { changes: [...files, etcdCertificateCheck(site, node), ...restarts] };
  return withEtcdRestart(
    site,
    node,
    [...files, ...stopApiServer(node, etcdServerFiles(spec, node.layout).certificate)],
    restarts,
  );
}

/** A master whose registry was skipped gets only the files, so that an apply later starts it with a valid certificate. */
export function registryResources({ spec, skippedSteps = [] }: RestartSite, node: SiteNode, leaves: readonly Leaf[]): Resource[] {
  const files = nodeCertificates(leaves, node, 'registry').flatMap(leafCertificateFiles);
  const { tls } = resolveRegistry(spec.registry);
  if (files.length === 0 || !tls) return [];
  return [...files, ...(skippedSteps.includes(stepId(tls.installStep, node)) ? [] : tls.afterRenewal(node))];
}

/** The kubelet renews its client certificate itself, but late, and never its serving certificate. Both are replaced here. */
export function kubeletResources({ spec }: RestartSite, node: SiteNode, leaves: readonly Leaf[]): Resource[] {
  const files = nodeCertificates(leaves, node, 'kubelet').flatMap(leafCertificateFiles);
  if (files.length === 0) return [];
  const probe = kubeletHealthProbe(spec, node.layout);
  const client = kubeletClientCertPath(node.layout);
  return [
    ...files,
    { kind: 'link', path: client, to: renewedClientCertificatePath(client), unlessPresent: false },
    {
      kind: 'service',
      unit: node.layout.kubeletUnit,
      started: true,
      watch: files.map((file) => file.path),
      ...(probe && { readinessProbe: probe }),
    },
    ...(servesDefaultCertificate(spec) ? [healthCheck(kubeletCertificateServed(node.layout, node.nodeAddress), 60)] : []),
  ];
}

/** Whether the kubelets serve the certificate in their own directory. The spec may set `tlsCertFile` or `serverTLSBootstrap` instead. */
const servesDefaultCertificate = ({ merge: { kubeadm } }: RestartSite['spec']): boolean =>
  kubeadm.kubelet['serverTLSBootstrap'] !== true && kubeadm.kubelet['tlsCertFile'] === undefined;

export function kubeletStep(site: RestartSite, node: SiteNode, leaves: readonly Leaf[]): StepDraft {
  return {
    phase: 'certificates',
    kind: renewal.renewKubelet,
    node,
    resources: [
      ...kubeletResources(site, node, leaves),
      ...(site.masters.includes(node)
        ? [healthCheck({ name: 'api-servers-ready', servers: [apiServerUrl(site, node)] }, 120)]
        : []),
    ],
  };
}
