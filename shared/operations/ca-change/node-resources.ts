import { type CaPhase, trustsBoth } from '../../cluster/certificates/ca-change.ts';
import type { Leaf } from '../../cluster/certificates/leaves.ts';
import type { SiteNode } from '../../cluster/site.ts';
import { resolveRegistry } from '../../components/chosen.ts';
import { authorityFile } from '../../components/runtime/containerd/registry-hosts.ts';
import { certificate, secret } from '../../model/content.ts';
import { type HostLayout, manifestPath } from '../../model/host-layout.ts';
import { barqueFiles } from '../../model/layout.ts';
import { kubernetesAnchor, pkiNames } from '../../model/pki-names.ts';
import type { FileResource } from '../../plan/resources/file.ts';
import type { Resource } from '../../plan/resources/resource.ts';
import { listServingCsrSettings } from '../../preflight/merge/hazards.ts';
import { etcdFilesOn } from '../../spec/etcd-files.ts';
import { autoRenewal } from '../../templates/auto-renewal.ts';
import { kubeletKubeconfig } from '../../templates/kubelet.ts';
import { certificatePair, keyPairFiles } from '../planner/certificates.ts';
import { trustAnchorPath } from '../planner/component-context.ts';
import { etcdClientPki } from '../planner/etcd.ts';
import { leafCertificateFiles } from '../planner/leaf-files.ts';
import { replaceTimeoutSeconds } from '../planner/reconfigure/kubeadm-manifests.ts';
import { masterEndpointPods, nodeCertificates, type RestartSite, staticPods } from '../planner/restart.ts';
import { controlPlanePods, kubeletResources, registryResources } from '../renew/resources.ts';

// What one phase of a CA extension or rotation installs and restarts on a node. During a rotation, the workspace's CA files are
// PEM bundles of the old and the new certificate, with the signing one first.

export interface PhaseContext {
  readonly site: RestartSite;
  readonly phase: CaPhase;
  /** The leaf certificates that are reissued. */
  readonly leaves: readonly Leaf[];
  /** Whether the workspace has the key of the etcd CA that signs in this phase. */
  readonly hasEtcdKey: boolean;
}

/** Holds the request time of the latest phase, once the new CA is published. The kubelet restarts when it changes. */
export const publishedMarker = `${barqueFiles.state}/ca-published`;

/** The placeholder name for the signing (first) certificate in the Kubernetes CA's PEM bundle. */
export const signingCertificate = 'pki.kubernetes-signer.crt';

const certificateFile = (path: string, name: string): FileResource => ({
  kind: 'file',
  path,
  mode: 0o644,
  content: [certificate(name)],
});
export const caPath = ({ kubernetesPki }: HostLayout): string => `${kubernetesPki}/ca.crt`;
export const signerPath = ({ kubernetesPki }: HostLayout): string => `${kubernetesPki}/ca-signer.crt`;

/** etcd's CA and leaf certificates on a master or an etcd host. */
export function etcdFiles({ site: { spec }, phase, leaves, hasEtcdKey }: PhaseContext, node: SiteNode): FileResource[] {
  const { etcdAuthority } = pkiNames;
  const renewalKey = {
    kind: 'file',
    path: autoRenewal.etcdAuthorityKey,
    mode: 0o600,
    content: [secret(etcdAuthority.key)],
  } as const;
  const caFiles =
    spec.etcd.topology === 'stacked'
      ? certificatePair(`${node.layout.kubernetesPki}/etcd`, 'ca', etcdAuthority)
      : [
          certificateFile(etcdClientPki(spec, node.layout).ca, etcdAuthority.certificate),
          ...(spec.certificates.autoRenew === true && hasEtcdKey ? [renewalKey] : []),
          // the masters share one client certificate, which the workspace that began the extension has given only to some
          ...(phase === 'extend' && !hasEtcdKey ? keyPairFiles(etcdFilesOn(spec, node.layout).client, pkiNames.etcdClient) : []),
        ];
  return [...caFiles, ...nodeCertificates(leaves, node, 'etcd').flatMap(leafCertificateFiles)];
}

/** The other CAs, the service account keys and the control plane's leaf certificates on a master. */
export function controlPlaneFiles({ site: { spec }, phase, leaves }: PhaseContext, node: SiteNode): FileResource[] {
  const { layout } = node;
  return [
    ...(trustsBoth(phase) ? [certificateFile(signerPath(layout), signingCertificate)] : []),
    ...certificatePair(layout.kubernetesPki, 'ca', pkiNames.kubernetesAuthority),
    ...(spec.certificates.parent ? [certificateFile(trustAnchorPath(spec), kubernetesAnchor)] : []),
    ...certificatePair(layout.kubernetesPki, 'front-proxy-ca', pkiNames.frontProxyAuthority),
    ...certificatePair(layout.kubernetesPki, 'sa', pkiNames.serviceAccount, 'pub'),
    ...nodeCertificates(leaves, node, 'apiserver', 'front-proxy', 'kubeconfigs').flatMap(leafCertificateFiles),
  ];
}

/** The CA that a worker's kubelet trusts, and the one that containerd verifies the registry with. */
export function nodeCaFiles({ spec }: RestartSite, { master, layout }: SiteNode): FileResource[] {
  const { certificate: kubernetesCa } = pkiNames.kubernetesAuthority;
  return [
    ...(master ? [] : [certificateFile(caPath(layout), spec.certificates.parent ? kubernetesAnchor : kubernetesCa)]),
    ...(resolveRegistry(spec.registry).tls ? [certificateFile(authorityFile, kubernetesCa)] : []),
  ];
}

/**
 * With `serverTLSBootstrap` a kubelet serves the certificate that it has requested, and replaces it only shortly before its expiry
 * and after an approval. So it gets the reissued one in that place, and goes on from there.
 */
function requestedServingCertificate({ site, leaves }: PhaseContext, { name, layout }: SiteNode): Resource[] {
  const names = pkiNames.kubeletServer(name);
  const isReissued = leaves.some((leaf) => leaf.names.certificate === names.certificate);
  if (!isReissued || listServingCsrSettings(site.spec).length === 0) return [];
  const path = `${layout.kubeletPki}/kubelet-server-renewed.pem`;
  return [
    { kind: 'file', path, mode: 0o600, content: [certificate(names.certificate), secret(names.key)] },
    { kind: 'link', path: `${layout.kubeletPki}/kubelet-server-current.pem`, to: path, unlessPresent: false },
  ];
}

/** Installs the CA for the kubelet and containerd, and the kubelet's own certificates; then restarts the kubelet. */
export function kubeletUpdate(context: PhaseContext, node: SiteNode): Resource[] {
  const { site, leaves } = context;
  const { spec } = site;
  const { layout } = node;
  return [
    ...nodeCaFiles(site, node),
    // kubeadm's own kubelet.conf embeds the CA; this one refers to ca.crt
    { kind: 'file', path: layout.kubeletConf, mode: 0o600, content: kubeletKubeconfig(spec, node, layout.kubeletPki) },
    ...requestedServingCertificate(context, node),
    ...kubeletResources(site, node, leaves).map((resource) =>
      resource.kind === 'service' ? { ...resource, watch: [...resource.watch, publishedMarker] } : resource,
    ),
  ];
}

export const controllerManager = 'kube-controller-manager';

/** Restarts a master's static pods other than etcd, and its registry. */
export function controlPlaneRestart({ site, phase, leaves }: PhaseContext, node: SiteNode): Resource[] {
  const { layout } = node;
  // they mount the CA as a single file, so they still see the file that was replaced
  const endpointPods = masterEndpointPods(site.spec).map((component) => ({ component, watch: [caPath(layout)] }));
  // a move or a repair may have installed the phase's leaf certificates without its CAs
  const trusted = [
    ...['ca.crt', 'front-proxy-ca.crt', 'sa.pub'].map((name) => `${layout.kubernetesPki}/${name}`),
    etcdClientPki(site.spec, layout).ca,
  ];
  const pods = controlPlanePods(site, node, leaves).map(({ component, watch }) => ({
    component,
    watch: [...watch, ...trusted, ...(component === controllerManager ? [manifestPath(layout, component)] : [])],
  }));
  return [
    { ...staticPods(node, [...pods, ...endpointPods]), replaceTimeoutSeconds },
    ...(trustsBoth(phase) ? [] : [{ kind: 'absent', path: signerPath(layout) } as const]),
    ...registryResources(site, node, leaves),
  ];
}

/** Must precede a kubelet's restart: a kubelet that has just started may wait two minutes for the volumes of a pod that is replaced. */
export const awaitSigner = (node: SiteNode): Resource => ({
  ...staticPods(node, [{ component: controllerManager, watch: [manifestPath(node.layout, controllerManager)] }]),
  replaceTimeoutSeconds,
});
