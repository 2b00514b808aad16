import { repositories } from '../catalog/repositories.ts';
import { findVersionBlockers, findNewestSupported } from '../catalog/newest.ts';
import { kubernetesBinaries } from '../catalog/binaries.ts';
import { kubeadmTags, findRelease } from '../catalog/releases.ts';
import { resolveRegistry } from '../components/chosen.ts';
import { podImages } from './images.ts';
import { manifestProblems } from './manifests.ts';
import { selectedComponents, unmetRequirements } from './requirements.ts';
import { requiredBundleParts } from './required-parts.ts';
import type { BundleManifest } from '../model/bundle.ts';
import type { Inventory, InventoryHost } from '../model/inventory.ts';
import type { Arch } from '../model/scalars.ts';
import type { ClusterSpec } from '../spec/cluster-spec.ts';
import { problem, type Problem } from '../problems/problem.ts';
import { findImage, findMissingParts } from '../bundle/find.ts';
import { distinctArches, distinctSystems } from './inventory.ts';
import { pinKernelPackages, findMissingPackages, findRootPackages } from '../bundle/os-packages.ts';
import { ignoresVerification, effectiveCapabilities } from '../spec/system-verification.ts';
import { systemId } from '../catalog/systems/all.ts';

/**
 * Checks whether a bundle can install a spec on these hosts, before it is taken to the air-gapped network: every image that
 * the spec's manifests and `kubeadm config images list` name, on every architecture; the versions of binaries; OS packages for
 * each system; and hosts that cannot run this Kubernetes version.
 */
export function findBundleProblems(manifest: BundleManifest, spec: ClusterSpec, hosts: readonly InventoryHost[]): Problem[] {
  const hostArches = distinctArches(hosts);
  const arches = hostArches.length > 0 ? hostArches : [spec.arch];
  const manifestErrors = manifestProblems(manifest, spec);
  const requiredParts = requiredBundleParts(spec, manifestErrors.length === 0 ? podImages(spec, manifest) : undefined);
  const missingParts = arches.flatMap((one) => findMissingParts(manifest, { ...requiredParts, arch: one }));
  const versionProblem = missingParts.find(({ code }) => code === 'bundle.version-missing');
  if (versionProblem) return [versionProblem];
  return [
    ...manifestErrors,
    ...unmetRequirements(selectedComponents(spec), spec.kubernetes.version, hosts),
    ...missingParts,
    ...arches.flatMap((one) => checkImageTags(manifest, spec, one)),
    ...arches.flatMap((one) => checkBinaryVersions(manifest, one)),
    ...(spec.packages.length > 0 ? findMissingPackages(manifest, spec.packages, hosts) : checkSystemCoverage(manifest, hosts)),
    ...checkHostSupport(spec, hosts),
  ];
}

/**
 * Checks that images have the tags that kubeadm uses: an image with any other tag would not be found, and there is no registry to
 * pull from.
 */
function checkImageTags(manifest: BundleManifest, spec: ClusterSpec, arch: Arch): Problem[] {
  const release = findRelease(spec.kubernetes.version);
  const tags = release && kubeadmTags(release);
  const kubernetesTag = `v${spec.kubernetes.version}`;
  const expectedTags: readonly (readonly [string, string | undefined])[] = [
    [repositories.apiServer, kubernetesTag],
    [repositories.controllerManager, kubernetesTag],
    [repositories.scheduler, kubernetesTag],
    [repositories.proxy, kubernetesTag],
    [repositories.coredns, tags?.coredns],
    [repositories.pause, tags?.pause],
    ...(spec.etcd.topology === 'stacked' ? [[repositories.etcd, tags?.etcd] as const] : []),
  ];
  return expectedTags.flatMap(([repository, tag]) => {
    const bundled = findImage(manifest, repository, arch)?.name;
    if (tag === undefined || bundled === undefined || bundled === `${repository}:${tag}`) return [];
    const required = `${repository}:${tag}`;
    return [problem('doctor.image-tag', { wanted: required, held: bundled, arch })];
  });
}

/** Checks that kubeadm, kubelet and kubectl have the bundle's Kubernetes version. Build metadata does not count, as in SemVer. */
const checkBinaryVersions = ({ parts, kubernetes }: BundleManifest, arch: Arch): Problem[] =>
  parts
    .filter((part) => part.kind === 'binary')
    .filter(({ name, arch: partArch }) => partArch === arch && kubernetesBinaries.some((one) => one === name))
    .filter(({ version }) => version.replace(/^v|\+.*/g, '') !== kubernetes)
    .map(({ name, version }) => problem('doctor.program-version', { program: name, held: version, wanted: kubernetes, arch }));

/** Checks that a bundle with OS packages has some for every system and architecture of the hosts. */
function checkSystemCoverage({ parts }: BundleManifest, hosts: readonly InventoryHost[]): Problem[] {
  const osPackages = parts.filter((part) => part.kind === 'os-package');
  if (osPackages.length === 0) return [];
  const systems = new Map(hosts.map((host) => [`${systemId(host)} ${host.arch}`, { system: systemId(host), arch: host.arch }]));
  return [...systems.values()].flatMap(({ system, arch }) => {
    const isCovered = osPackages.some((one) => one.os === system && (one.arch === arch || one.arch === 'any'));
    const bundled = [...new Set(osPackages.map((one) => one.os))];
    return isCovered ? [] : [problem('doctor.system-missing', { system, arch, held: bundled })];
  });
}

function checkHostSupport(spec: ClusterSpec, hosts: readonly InventoryHost[]): Problem[] {
  const release = findRelease(spec.kubernetes.version);
  if (!release) return [];
  const capabilities = effectiveCapabilities(spec, hosts);
  const newestSupported = findNewestSupported(capabilities).version ?? '-';
  const firstMaster = spec.nodes.find(({ roles }) => roles.includes('master'))?.name;
  return findVersionBlockers(release, capabilities)
    .filter(
      ({ requirement, host }) => requirement !== 'kernel' || !ignoresVerification(spec, host === firstMaster ? 'init' : 'join'),
    )
    .map(({ host, requirement, found, needs }) =>
      problem(
        'doctor.host-limit',
        { of: requirement, found, needs, kubernetes: spec.kubernetes.version, newest: newestSupported },
        { host },
      ),
    );
}

/** The command that builds a complete bundle; existing downloads are reused. */
export function suggestBuildCommand(
  manifest: BundleManifest,
  { kubernetes, network, packages, hosts }: Inventory,
  { registry }: Pick<ClusterSpec, 'registry'>,
): readonly string[] {
  const systems = distinctSystems(hosts);
  const packageNames = pinKernelPackages(packages.length > 0 ? packages : findRootPackages(manifest), hosts);
  const arches = distinctArches(hosts);
  return [
    ...['barque', 'bundle', 'build', '--kubernetes', kubernetes, '--network', network],
    ...['--arch', (arches.length > 0 ? arches : ['amd64']).join(',')],
    ...(resolveRegistry(registry).programs.length > 0 ? ['--registry'] : []),
    ...(packageNames.length > 0 ? ['--os', systems.join(','), '--package', packageNames.join(',')] : []),
    ...['-o', 'site.barque'],
  ];
}
