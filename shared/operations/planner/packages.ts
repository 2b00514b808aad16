import * as core from '../../plan/steps/core.ts';
import { resolveRegistry, resolveRuntime } from '../../components/chosen.ts';
import { etcdToolBinaries, kubernetesBinaries } from '../../catalog/binaries.ts';
import { layout } from '../../model/layout.ts';
import type { Site, SiteNode } from '../../cluster/site.ts';
import { crictlConfig } from '../../templates/crictl.ts';
import { kubeletDropIn, kubeletUnit } from '../../templates/kubelet.ts';
import { findBinary } from '../../bundle/find.ts';
import { parseImageReference } from '../../bundle/reference.ts';
import { archOf, cniPlugins, binaryResources, listBundleImages } from '../../bundle/resources.ts';
import { afterPrepare } from './prepare.ts';
import { componentContext } from './component-context.ts';
import { formerMirrorFiles } from './former-mirrors.ts';
import type { StepDraft } from './step.ts';
import { namesSecret } from '../../model/free-form.ts';

/**
 * Phase 5: installs and starts the container runtime, and installs kubeadm, kubelet, kubectl and the CNI plugins. No OS package
 * is touched.
 */
export function packages(site: Site): StepDraft[] {
  const after = afterPrepare(site);
  return site.nodes.flatMap((node) =>
    [runtime, kubernetesWithKubeconfig].map((toStep) => ({ ...toStep(site, node), needs: after(node) })),
  );
}

/**
 * Lets root on a joining master run kubectl. As a link, it follows admin.conf through renewals and IP address changes. Nothing
 * checks or repairs it later, so masters that joined without it stay as they are.
 */
function kubernetesWithKubeconfig(site: Site, node: SiteNode): StepDraft {
  const step = kubernetes(site, node);
  const link = { kind: 'link', path: '/root/.kube/config', to: layout.adminConf, unlessPresent: true } as const;
  return node.master ? { ...step, resources: [...step.resources, link] } : step;
}

export function runtime(site: Site, node: SiteNode): StepDraft {
  const { runtime, registry } = site.spec;
  const context = componentContext(site);
  const { mirror: buildMirror, tls: clusterRegistry } = resolveRegistry(registry);
  const mirror = buildMirror?.(context, node);
  const { resources, servers } = resolveRuntime(runtime);
  const imageHosts = new Set(listBundleImages(site.bundle, context.arch).map(({ name }) => parseImageReference(name)?.host));
  const former = formerMirrorFiles(site, node, site.mirroredRegistries?.filter((name) => !imageHosts.has(name)) ?? []);
  const installation = resources(context, node, mirror);
  const mirrorFiles = mirror && (clusterRegistry || mirror.login !== undefined) ? [...servers(context, mirror), ...former] : [];
  // a named secret can change without the spec
  const configuration = namesSecret(site.spec.merge.containerd)
    ? installation.filter((one) => one.kind === 'service' || (one.kind === 'file' && one.path === layout.containerdConfig))
    : [];
  const dependsOn = clusterRegistry && configuration.length === 0 ? 'masters' : 'always';
  const reapplied = [...mirrorFiles, ...configuration];
  return {
    phase: 'packages',
    kind: core.runtime,
    node,
    resources: [...installation, ...former],
    // `membership`: the resources to apply again when nodes join or leave
    ...(reapplied.length > 0 && { membership: { dependsOn, resources: reapplied } }),
  };
}

export function kubernetes(site: Site, node: SiteNode): StepDraft {
  const { spec, bundle } = site;
  const unit = `${layout.units}/${layout.kubeletUnit}`;
  const dropIn = `${unit}.d/10-kubeadm.conf`;
  return {
    phase: 'packages',
    kind: core.kubernetes,
    node,
    resources: [
      ...binaryResources(bundle, archOf(node), [
        ...kubernetesBinaries,
        // an external member gets them with etcd
        ...(node.master && !(node.etcd && spec.etcd.topology === 'external') ? etcdToolBinaries : []),
        // kubeadm needs crictl before 1.31
        ...(findBinary(bundle, 'crictl', archOf(node)) ? ['crictl'] : []),
      ]),
      ...cniPlugins(bundle, archOf(node)),
      { kind: 'file', path: unit, mode: 0o644, content: kubeletUnit(spec, node) },
      { kind: 'file', path: dropIn, mode: 0o644, content: kubeletDropIn(spec) },
      {
        kind: 'file',
        path: `${layout.config}/crictl.yaml`,
        mode: 0o644,
        content: crictlConfig(resolveRuntime(spec.runtime).socket),
      },
      { kind: 'link', path: '/etc/crictl.yaml', to: `${layout.config}/crictl.yaml`, unlessPresent: true },
      { kind: 'link', path: '/usr/local/bin/kubectl', to: `${layout.bin}/kubectl`, unlessPresent: true },
      // kubeadm starts the kubelet after writing its configuration; the `kubelet` step then probes it
      { kind: 'service', unit: layout.kubeletUnit, started: false, watch: [unit, dropIn] },
    ],
  };
}
