import { containsSecret } from '../../../model/content.ts';
import type { FileResource } from '../../../plan/resources/file.ts';
import type { Resource } from '../../../plan/resources/resource.ts';
import type { StaticPodsResource } from '../../../plan/resources/static-pods.ts';
import type { Site, SiteNode } from '../../../cluster/site.ts';
import type { StepId } from '../../../plan/plan.ts';
import * as renewal from '../../../plan/steps/renewal.ts';
import * as kinds from '../../../plan/steps/settings.ts';
import { apiServerFiles, controlPlaneDocuments, componentFlags } from '../../../templates/kubeadm.ts';
import { startupProbePatches } from '../../../templates/startup-probes.ts';
import { type DuePart, findDue } from '../parts/due.ts';
import { partNames } from '../parts/kubeadm.ts';
import { changesEncryption, changesHardening, hardeningFiles, removeUnusedHardeningFiles } from '../hardening.ts';
import { leafCertificateFiles } from '../leaf-files.ts';
import { apiServerReady, nodeCertificates, healthCheck, staticPods, withEtcdRestart } from '../restart.ts';
import { rollingUpdate } from '../rolling-update.ts';
import type { StepDraft } from '../step.ts';
import { systemPodsReady } from '../verify.ts';
import { withTransitionalEncryption } from './encryption.ts';
import { etcdFlags } from './etcd.ts';
import { certificatesToReissue } from './reissued-certificates.ts';
import {
  controlPlaneConfigPath,
  replaceTimeoutSeconds,
  patchDirectoryResource,
  regenerateManifest,
  withRevisionOf,
} from './kubeadm-manifests.ts';
import { layout } from '../../../model/layout.ts';
import { manifestPath } from '../../../model/host-layout.ts';

interface Component {
  /** The name of its static pod, its kubeadm phase, and its section in ClusterConfiguration. */
  readonly pod: string;
  readonly phase: string;
  readonly section: 'apiServer' | 'controllerManager' | 'scheduler';
}

const apiServer: Component = { pod: 'kube-apiserver', phase: 'apiserver', section: 'apiServer' };
const components: readonly Component[] = [
  apiServer,
  { pod: 'kube-controller-manager', phase: 'controller-manager', section: 'controllerManager' },
  { pod: 'kube-scheduler', phase: 'scheduler', section: 'scheduler' },
];

/**
 * Updates the control plane components that are due, and the certificates whose SANs have changed.
 * @param masters the existing masters and etcd hosts, in update order
 */
export function changeControlPlane(
  site: Site,
  masters: readonly SiteNode[],
  due: readonly DuePart[],
  needs: readonly StepId[],
): StepDraft[] {
  // the kubelets get theirs with their settings
  const reissued = certificatesToReissue(site).filter(({ group }) => group !== 'kubelet');
  const dueComponents = (node: SiteNode) => components.filter(({ pod }) => findDue(due, pod, node));
  return rollingUpdate(
    site,
    masters.filter(
      (node) =>
        nodeCertificates(reissued, node, 'etcd', 'apiserver').length + dueComponents(node).length > 0 ||
        findDue(due, partNames.etcd, node),
    ),
    { phase: 'control-plane', kind: kinds.changeControlPlane, returnStep: renewal.returnMasterToService, needs },
    (node) => {
      const [changed, member] = [dueComponents(node), findDue(due, partNames.etcd, node)];
      const restartsApiServer = changed.includes(apiServer) || reissued.length > 0 || member !== undefined;
      const etcdSettings = [
        ...nodeCertificates(reissued, node, 'etcd').flatMap(leafCertificateFiles),
        ...(member ? etcdFlags(site, node, member.resources) : []),
      ];
      const files = changed.flatMap(({ pod }) => findDue(due, pod, node)?.resources ?? []);
      const changes = [
        ...(changed.length > 0 ? [patchDirectoryResource] : []),
        ...files,
        ...(node.master && (changesHardening(site) || changesEncryption(site)) ? encryptionFiles(site) : []),
        ...restartComponents(
          withTransitionalEncryption(site),
          node,
          changed,
          nodeCertificates(reissued, node, 'apiserver').flatMap(leafCertificateFiles),
        ),
        ...(restartsApiServer ? apiServerReady(site, node, reissued) : []),
        ...(changed.includes(apiServer) ? removeUnusedHardeningFiles(site) : []),
      ];
      return {
        releasesVip: restartsApiServer,
        ...withEtcdRestart(site, node, etcdSettings, changes),
        healthChecks: healthChecks(site),
      };
    },
  );
}

/** The API server's files that have the encryption key, and so are in no part. */
const encryptionFiles = (site: Site): Resource[] =>
  hardeningFiles(site).filter((one) => one.kind === 'directory' || (one.kind === 'file' && containsSecret(one.content)));

/** The second rolling update of the masters when Secret encryption is turned on or off (see encryption.ts). */
export const switchEncryption = (site: Site, needs: readonly StepId[]): StepDraft[] =>
  rollingUpdate(
    site,
    site.masters,
    { phase: 'control-plane', kind: kinds.switchEncryption, returnStep: kinds.encryptionSwitched, needs },
    (node) => ({
      releasesVip: true,
      changes: [...restartComponents(site, node, [apiServer], []), ...apiServerReady(site, node, [])],
      healthChecks: healthChecks(site),
    }),
  );

/** Stops the update at the first master if a component cannot run with the settings. */
const healthChecks = (site: Site): Resource[] => [healthCheck(systemPodsReady(site), 240)];

/** Restarts these components with the spec's settings, and the API server with these certificates. */
function restartComponents(
  site: Site,
  node: SiteNode,
  changed: readonly Component[],
  certificates: readonly FileResource[],
): Resource[] {
  const certificatePaths = certificates.map(({ path }) => path);
  const pods: StaticPodsResource['pods'] = [
    ...changed.map((component) => ({
      component: component.pod,
      watch: [controlPlaneConfigPath, manifestPath(layout, component.pod), ...(component === apiServer ? certificatePaths : [])],
      flags: componentFlags(site, component.section),
    })),
    ...(certificatePaths.length > 0 && !changed.includes(apiServer)
      ? [{ component: apiServer.pod, watch: certificatePaths }]
      : []),
  ];
  if (changed.length === 0) return pods.length === 0 ? [] : [...certificates, staticPods(node, pods)];
  const content = withRevisionOf(
    controlPlaneDocuments(site, node),
    changed,
    startupProbePatches(site.spec),
    apiServerFiles(site.spec),
  );
  return [
    ...certificates,
    { kind: 'file', path: controlPlaneConfigPath, mode: 0o600, content },
    ...changed.map(({ pod, phase }) => regenerateManifest(pod, ['control-plane', phase])),
    { ...staticPods(node, pods), replaceTimeoutSeconds: replaceTimeoutSeconds },
  ];
}
