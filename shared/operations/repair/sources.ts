import { kubeletClientCertPath, type Leaf } from '../../cluster/certificates/leaves.ts';
import { controlPlanePods } from '../../cluster/control-plane-versions.ts';
import type { Site, SiteNode } from '../../cluster/site.ts';
import { resolveRuntime } from '../../components/chosen.ts';
import { baselineEntries } from '../../health/drift.ts';
import type { ExaminedNode } from '../../health/inspection.ts';
import type { TrackedFile } from '../../health/tracked.ts';
import { certificate } from '../../model/content.ts';
import { layout } from '../../model/layout.ts';
import { isObject, type JsonObject, merge } from '../../model/merge.ts';
import { kubernetesAnchor, pkiNames } from '../../model/pki-names.ts';
import { yaml } from '../../model/text/yaml.ts';
import { manifestPath } from '../../model/host-layout.ts';
import type { FileResource } from '../../plan/resources/file.ts';
import type { Resource } from '../../plan/resources/resource.ts';
import { argumentsAsMaps } from '../../templates/arguments.ts';
import { controlPlaneDocuments, kubeletDocument, buildKubeletPatch, minor, nodeRegistration } from '../../templates/kubeadm.ts';
import { kubeletKubeconfig } from '../../templates/kubelet.ts';
import { startupProbePatches } from '../../templates/startup-probes.ts';
import { renewalTimers } from '../planner/auto-renewal.ts';
import { certificates, etcdPki } from '../planner/certificates.ts';
import { addOnSteps, endpoint } from '../planner/components.ts';
import { etcd } from '../planner/etcd.ts';
import { hardeningFiles } from '../planner/hardening.ts';
import { kubeletFiles, kubeletHost } from '../planner/kubelet.ts';
import { leafCertificateFiles, renewedClientCertificatePath } from '../planner/leaf-files.ts';
import { packages } from '../planner/packages.ts';
import { prepare } from '../planner/prepare.ts';
import { stackedEtcdDocuments } from '../planner/reconfigure/etcd.ts';
import { patchDirectoryResource } from '../planner/reconfigure/kubeadm-manifests.ts';
import { scheduledBackup } from '../planner/scheduled-backup.ts';
import { deferContainerdValues } from '../../spec/free-form.ts';

/** Exists on a node while a repair is in progress. */
export const workDirectory = `${layout.state}/repair`;

/** Returns the resources that restore a file; undefined if that needs a bundle. */
export type FileSource = (examined: ExaminedNode, file: TrackedFile) => readonly Resource[] | undefined;

const file = (path: string, content: FileResource['content'], mode = 0o644): FileResource => ({
  kind: 'file',
  path,
  mode,
  content,
});

/**
 * Restores a file from the node's baseline (the saved copies of its files as Barque and kubeadm wrote them). A file without
 * such a copy is generated as in a deployment.
 * @param site the spec, the hosts' facts and the bundle
 * @param hasBundle whether that bundle has the running Kubernetes version
 * @param hasUniformVersion false during an upgrade, when the spec does not say which version a node has
 */
export function createFileSource(site: Site, hasBundle: boolean, hasUniformVersion: boolean): FileSource {
  let deployed: ReadonlyMap<string, Resource> | undefined;
  return (examined, tracked) => {
    const { node } = examined;
    const { path, leaf, kind } = tracked;
    const { text, mode } = baselineEntries(examined)[path] ?? {};
    if (kind === 'config' && text !== undefined) return [file(path, deferContainerdValues(path, text, [site.spec]), mode)];
    if (leaf) return leafResources(leaf, path);
    if (kind !== 'credential' && !hasUniformVersion) return undefined;
    const regenerated = regenerateKubeadmFile(site, node, path);
    if (regenerated) return regenerated;
    deployed ??= deployedFiles(site, hasBundle);
    const resource = deployed.get(`${node.name} ${path}`);
    return resource && [resource.kind === 'file' ? { ...resource, unlessPresent: false } : resource];
  };
}

const leafResources = (leaf: Leaf, path: string): Resource[] => [
  ...leafCertificateFiles(leaf),
  ...(path === kubeletClientCertPath(layout)
    ? [{ kind: 'link', path, to: renewedClientCertificatePath(path), unlessPresent: false } as const]
    : []),
];

/** The resources for all files and binaries that a deployment installs, keyed by `HOST PATH`. */
function deployedFiles(site: Site, hasBundle: boolean): Map<string, Resource> {
  const { spec, nodes } = site;
  const planners = [
    prepare,
    certificates,
    scheduledBackup,
    renewalTimers,
    ...(hasBundle ? [packages, etcd, endpoint, addOnSteps] : []),
  ];
  const masterFiles = [...hardeningFiles(site), ...startupProbePatches(spec).map(({ path, content }) => file(path, content))];
  const parts = [
    ...planners.flatMap((planner) => planner(site)),
    ...nodes.map((node) => ({
      node,
      resources: [...kubeletFiles(spec, node), ...(node.master ? [...masterFiles, ...etcdPki(site, node)] : [])],
    })),
  ];
  return new Map(
    parts.flatMap(({ node, resources }) =>
      resources.flatMap((one) =>
        one.kind === 'file' || one.kind === 'binary' ? [[`${node.name} ${one.path}`, one] as const] : [],
      ),
    ),
  );
}

/**
 * Regenerates a file that kubeadm wrote. Barque renders the kubelet's files itself, because kubeadm would need the API server,
 * or would overwrite both config.yaml and kubeadm-flags.env.
 */
function regenerateKubeadmFile(site: Site, node: SiteNode, path: string): Resource[] | undefined {
  const { spec } = site;
  const socket = `unix://${resolveRuntime(spec.runtime).socket}`;
  switch (path) {
    case layout.kubeletConf:
      return [file(path, kubeletKubeconfig(spec, node, layout.kubeletPki), 0o600)];
    case layout.kubeletConfig:
      return [
        file(
          path,
          yaml(merge(merge(kubeadmDefaults(socket), kubeletDocument(spec)), buildKubeletPatch(spec, node, kubeletHost(node)))),
        ),
      ];
    case layout.kubeletFlags:
      return [file(path, `KUBELET_KUBEADM_ARGS="${kubeletFlags(site, node, socket).join(' ')}"\n`)];
    case layout.kubeletInstanceConfig:
      return [file(path, `containerRuntimeEndpoint: "${socket}"\n`)];
    case `${layout.kubernetesPki}/ca.crt`: {
      // if a company CA signed the Kubernetes CA, workers trust a self-signed certificate with the same key (the anchor)
      const name = spec.certificates.parent && !node.master ? kubernetesAnchor : pkiNames.kubernetesAuthority.certificate;
      return [file(path, [certificate(name)])];
    }
    case manifestPath(layout, 'etcd'):
      return kubeadmPhaseResources('etcd', ['etcd', 'local'], stackedEtcdDocuments(site, node).content);
  }
  const pod = controlPlanePods.find((one) => manifestPath(layout, one) === path);
  return pod && kubeadmPhaseResources(pod, ['control-plane', pod.replace('kube-', '')], controlPlaneDocuments(site, node));
}

/** The KubeletConfiguration defaults of kubeadm that differ from the kubelet's own. */
const kubeadmDefaults = (socket: string): JsonObject => ({
  authentication: { x509: { clientCAFile: `${layout.kubernetesPki}/ca.crt` } },
  containerRuntimeEndpoint: socket,
  rotateCertificates: true,
  staticPodPath: layout.staticPods,
});

function kubeletFlags({ spec, bootstrapMaster }: Site, node: SiteNode, socket: string): string[] {
  const registration = argumentsAsMaps(spec.merge.kubeadm[node.name === bootstrapMaster.name ? 'init' : 'join'])[
    'nodeRegistration'
  ];
  const { kubeletExtraArgs: extraArgs } = merge(nodeRegistration(spec, node), isObject(registration) ? registration : {});
  const flags = { ...(minor(spec) < 34 && { 'container-runtime-endpoint': socket }), ...(isObject(extraArgs) && extraArgs) };
  return Object.entries(flags).flatMap(([name, values]) =>
    [values].flat().map((value) => `--${name}=${typeof value === 'string' ? value : JSON.stringify(value)}`),
  );
}

function kubeadmPhaseResources(pod: string, phase: readonly string[], documents: FileResource['content']): Resource[] {
  const config = `${workDirectory}/${pod}.yaml`;
  return [
    patchDirectoryResource,
    file(config, documents, 0o600),
    {
      kind: 'command',
      unit: `repair-${pod}`,
      argv: [`${layout.bin}/kubeadm`, 'init', 'phase', ...phase, '--config', config],
      done: ['test', '-s', manifestPath(layout, pod)],
      timeoutSeconds: 60,
      undo: 'none-needed',
    },
  ];
}
