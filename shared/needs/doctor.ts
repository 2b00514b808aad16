import { repositories } from '../catalog/repositories.ts';
import { limitsOf, newestFor } from '../catalog/newest.ts';
import { kubernetesPrograms } from '../catalog/programs.ts';
import { kubeadmTags, releaseOf } from '../catalog/releases.ts';
import { registryOf } from '../components/chosen.ts';
import { podImages } from './images.ts';
import { manifestProblems } from './manifests.ts';
import { componentsOf, unmetRequirements } from './requirements.ts';
import { wantedOf } from './wanted.ts';
import type { BundleManifest } from '../model/bundle.ts';
import type { Inventory, InventoryHost } from '../model/inventory.ts';
import type { Arch } from '../model/scalars.ts';
import type { ClusterSpec } from '../spec/cluster-spec.ts';
import { problem, type Problem } from '../problems/problem.ts';
import { findImage, requirements } from '../bundle/find.ts';
import { archesOf, systemsOf } from './inventory.ts';
import { forKernels, lackingPackages, rootsOf } from '../bundle/os-packages.ts';
import { ignoresVerification, runnersOf } from '../spec/system-verification.ts';
import { systemOf } from '../catalog/systems/all.ts';

/**
 * Checks whether a bundle can install a spec on these hosts, before anybody travels to the site. It looks for everything that the
 * spec's documents and `kubeadm config images list` name, on every architecture; for programs of the right version; for packages
 * for each system; and for hosts that cannot run this Kubernetes.
 */
export function diagnose(manifest: BundleManifest, spec: ClusterSpec, hosts: readonly InventoryHost[]): Problem[] {
  const found = archesOf(hosts);
  const arches = found.length > 0 ? found : [spec.arch];
  const faults = manifestProblems(manifest, spec);
  const wanted = wantedOf(spec, faults.length === 0 ? podImages(spec, manifest) : undefined);
  const lacking = arches.flatMap((one) => requirements(manifest, { ...wanted, arch: one }));
  const version = lacking.find(({ code }) => code === 'bundle.version-missing');
  if (version) return [version];
  return [
    ...faults,
    ...unmetRequirements(componentsOf(spec), spec.kubernetes.version, hosts),
    ...lacking,
    ...arches.flatMap((one) => otherTags(manifest, spec, one)),
    ...arches.flatMap((one) => otherVersions(manifest, one)),
    ...(spec.packages.length > 0 ? lackingPackages(manifest, spec.packages, hosts) : otherSystems(manifest, hosts)),
    ...tooOld(spec, hosts),
  ];
}

/** The tags that kubeadm uses. An image with another tag would not be found, and there is no registry to pull from. */
function otherTags(manifest: BundleManifest, spec: ClusterSpec, machine: Arch): Problem[] {
  const release = releaseOf(spec.kubernetes.version);
  const tags = release && kubeadmTags(release);
  const own = `v${spec.kubernetes.version}`;
  const asked: readonly (readonly [string, string | undefined])[] = [
    [repositories.apiServer, own],
    [repositories.controllerManager, own],
    [repositories.scheduler, own],
    [repositories.proxy, own],
    [repositories.coredns, tags?.coredns],
    [repositories.pause, tags?.pause],
    ...(spec.etcd.topology === 'stacked' ? [[repositories.etcd, tags?.etcd] as const] : []),
  ];
  return asked.flatMap(([repository, tag]) => {
    const held = findImage(manifest, repository, machine)?.name;
    if (tag === undefined || held === undefined || held === `${repository}:${tag}`) return [];
    return [problem('doctor.image-tag', { wanted: `${repository}:${tag}`, held, arch: machine })];
  });
}

/** The versions of kubeadm, kubelet and kubectl match the bundle's Kubernetes version. */
const otherVersions = ({ parts, kubernetes }: BundleManifest, machine: Arch): Problem[] =>
  parts
    .filter((part) => part.kind === 'binary')
    .filter(({ name, arch: of }) => of === machine && kubernetesPrograms.some((one) => one === name))
    .filter(({ version }) => version.replace(/^v/, '') !== kubernetes)
    .map(({ name, version }) =>
      problem('doctor.program-version', { program: name, held: version, wanted: kubernetes, arch: machine }),
    );

/** Packages in the bundle must be there for every system and architecture of the hosts. */
function otherSystems({ parts }: BundleManifest, hosts: readonly InventoryHost[]): Problem[] {
  const brought = parts.filter((part) => part.kind === 'os-package');
  if (brought.length === 0) return [];
  const systems = new Map(
    hosts.map((host) => [`${systemOf(host)} ${host.arch}`, { system: systemOf(host), machine: host.arch }]),
  );
  return [...systems.values()].flatMap(({ system, machine }) => {
    const has = brought.some((one) => one.os === system && (one.arch === machine || one.arch === 'any'));
    const held = [...new Set(brought.map((one) => one.os))];
    return has ? [] : [problem('doctor.system-missing', { system, arch: machine, held })];
  });
}

function tooOld(spec: ClusterSpec, hosts: readonly InventoryHost[]): Problem[] {
  const release = releaseOf(spec.kubernetes.version);
  if (!release) return [];
  const runners = runnersOf(spec, hosts);
  const newest = newestFor(runners).version ?? '-';
  const first = spec.nodes.find(({ roles }) => roles.includes('master'))?.name;
  return limitsOf(release, runners)
    .filter(({ of, host }) => of !== 'kernel' || !ignoresVerification(spec, host === first ? 'init' : 'join'))
    .map(({ host, of, found, needs }) =>
      problem('doctor.host-limit', { of, found, needs, kubernetes: spec.kubernetes.version, newest }, { host }),
    );
}

/** The command that builds a complete bundle; existing downloads are reused. */
export function remedyOf(
  manifest: BundleManifest,
  { kubernetes, network, packages, hosts }: Inventory,
  { registry }: Pick<ClusterSpec, 'registry'>,
): readonly string[] {
  const systems = systemsOf(hosts);
  const named = forKernels(packages.length > 0 ? packages : rootsOf(manifest), hosts);
  const arches = archesOf(hosts);
  return [
    ...['barque', 'bundle', 'build', '--kubernetes', kubernetes, '--network', network],
    ...['--arch', (arches.length > 0 ? arches : ['amd64']).join(',')],
    ...(registryOf(registry).programs.length > 0 ? ['--registry'] : []),
    ...(named.length > 0 ? ['--os', systems.join(','), '--package', named.join(',')] : []),
    ...['-o', 'site.barque'],
  ];
}
