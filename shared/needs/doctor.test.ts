import { describe, expect, it } from 'vitest';
import { buildTestBundle, buildAllFacts, buildTestSpec } from '../../test/fixtures/site.ts';
import { kubeadmTags, findRelease } from '../catalog/releases.ts';
import type { BundleManifest, BundlePart } from '../model/bundle.ts';
import { clusterSpec } from '../spec/cluster-spec.ts';
import { findBundleProblems, suggestBuildCommand } from './doctor.ts';
import { buildInventory } from './inventory.ts';

const spec = buildTestSpec({ topology: 'stacked' });
const release = findRelease(spec.kubernetes.version);
if (!release) throw new Error('the catalogue knows the fixture');
const { coredns, pause, etcd } = kubeadmTags(release);
const tags: Readonly<Record<string, string>> = { coredns, pause, etcd };

/** A bundle as `bundle build` creates it: kubeadm's tags, and binaries of the right version. */
const complete: BundleManifest = {
  ...buildTestBundle(spec),
  parts: buildTestBundle(spec).parts.map((part): BundlePart => {
    if (part.kind === 'binary') return { ...part, version: spec.kubernetes.version };
    if (part.kind !== 'image') return part;
    const [, repository = '', last = ''] = /^(.*\/([^/:]+)):/.exec(part.name) ?? [];
    const tag = last.startsWith('kube-') ? `v${spec.kubernetes.version}` : (tags[last] ?? '1.0');
    return { ...part, name: `${repository}:${tag}` };
  }),
};
const hosts = buildInventory(spec, buildAllFacts(spec)).hosts;
const without = (isRemoved: (part: BundlePart) => boolean): BundleManifest => ({
  ...complete,
  parts: complete.parts.filter((part) => !isRemoved(part)),
});
const mapParts = (change: (part: BundlePart) => BundlePart): BundleManifest => ({
  ...complete,
  parts: complete.parts.map(change),
});
const named = (text: string) => (part: BundlePart) => part.name.includes(text);
const debianPackage: BundlePart = {
  kind: 'os-package',
  name: 'conntrack',
  version: '1.4.7',
  arch: 'amd64',
  os: 'debian12',
  file: 'conntrack_1.4.7_amd64.deb',
  digest: `sha256:${'1'.repeat(64)}`,
  size: 10,
};

describe('checking a bundle', () => {
  it('finds nothing wrong if it is complete', () => {
    expect(findBundleProblems(complete, spec, hosts)).toEqual([]);
  });

  it.each([
    ['an image of the control plane', without(named('kube-apiserver')), 'bundle.part-missing'],
    ['a CNI image', without(named('flannel-cni-plugin')), 'bundle.part-missing'],
    ['etcd’s image', without(named('registry.k8s.io/etcd')), 'bundle.part-missing'],
    [
      'the pause image under another tag',
      mapParts((p) => (named('/pause')(p) ? { ...p, name: 'registry.k8s.io/pause:3.6' } : p)),
      'doctor.image-tag',
    ],
    [
      'CoreDNS under another tag',
      mapParts((p) => (named('/coredns')(p) ? { ...p, name: 'registry.k8s.io/coredns/coredns:v1.0.0' } : p)),
      'doctor.image-tag',
    ],
    ['the container runtime', without((p) => p.name === 'containerd'), 'bundle.part-missing'],
    ['a CNI plugin', without(named('cni-portmap')), 'bundle.part-missing'],
    [
      'a kubelet of the right version',
      mapParts((p) => (p.name === 'kubelet' ? { ...p, version: '1.34.3' } : p) as BundlePart),
      'doctor.program-version',
    ],
    [
      "OS packages for the hosts' system",
      { ...complete, parts: [...complete.parts, { ...debianPackage, os: 'rocky9' }] },
      'doctor.system-missing',
    ],
    ['the Kubernetes version', { ...complete, kubernetes: '1.33.1' }, 'bundle.version-missing'],
  ])('reports a missing or wrong part: %s', (_, manifest: BundleManifest, code) => {
    const problems = findBundleProblems(manifest, spec, hosts);
    expect(problems.map((one) => one.code)).toEqual([code]);
  });

  it('checks every architecture of the hosts', () => {
    const [first, ...rest] = hosts;
    if (!first) throw new Error('no hosts');
    const problems = findBundleProblems(complete, spec, [{ ...first, arch: 'arm64' }, ...rest]);
    expect(problems.length).toBe(complete.parts.length);
    expect(new Set(problems.map((one) => one.params['arch']))).toEqual(new Set(['arm64']));
  });

  it('names the hosts that cannot run its Kubernetes version', () => {
    const old = hosts.map((host) => (host.name === 'm2' ? { ...host, kernel: '3.10.0-1160.el7' } : host));
    expect(findBundleProblems(complete, spec, old)).toMatchObject([
      { code: 'doctor.host-limit', host: 'm2', params: { of: 'kernel' } },
    ]);
    const join = { nodeRegistration: { ignorePreflightErrors: ['SystemVerification'] } };
    expect(
      findBundleProblems(complete, { ...spec, merge: { ...spec.merge, kubeadm: { ...spec.merge.kubeadm, join } } }, old),
    ).toEqual([]);
  });

  it('accepts the kernel of RHEL 8, about which kubeadm only warns', () => {
    expect(
      findBundleProblems(
        complete,
        spec,
        hosts.map((host) => ({ ...host, kernel: '4.18.0-553.el8' })),
      ),
    ).toEqual([]);
  });

  it('suggests the command that builds a complete bundle', () => {
    const manifest = { ...complete, parts: [...complete.parts, debianPackage] };
    const [first, ...rest] = hosts;
    if (!first) throw new Error('no hosts');
    const inventory = buildInventory(spec, buildAllFacts(spec));
    const mixed = { ...inventory, hosts: [{ ...first, arch: 'arm64', os: { id: 'rocky', version: '9.4' } }, ...rest] };
    expect(suggestBuildCommand(manifest, mixed, spec).join(' ')).toBe(
      'barque bundle build --kubernetes 1.34.4 --network flannel --arch amd64,arm64 --os debian12,rocky9 --package conntrack -o site.barque',
    );
  });

  it('checks the requested OS packages for each system', () => {
    const [first, ...rest] = hosts;
    if (!first) throw new Error('no hosts');
    const mixed = [{ ...first, os: { id: 'rocky', version: '9.4' } }, ...rest];
    const specWithPackages = { ...spec, packages: ['conntrack', 'rocky9/conntrack-tools'] };
    const bundleWithPackage = { ...complete, parts: [...complete.parts, debianPackage] };
    expect(findBundleProblems(bundleWithPackage, { ...spec, packages: ['debian12/conntrack'] }, mixed)).toEqual([]);
    expect(
      findBundleProblems(bundleWithPackage, specWithPackages, mixed).map(({ code, params }) => [
        code,
        params['system'],
        params['package'],
      ]),
    ).toEqual([
      ['doctor.package-missing', 'rocky9', 'conntrack'],
      ['doctor.package-missing', 'rocky9', 'conntrack-tools'],
    ]);
    const inventory = { ...buildInventory(specWithPackages, buildAllFacts(spec)), hosts: mixed };
    expect(suggestBuildCommand(bundleWithPackage, inventory, specWithPackages).join(' ')).toContain(
      '--os debian12,rocky9 --package conntrack,rocky9/conntrack-tools',
    );
  });

  it('checks for the registry binary if the spec has a registry on the masters', () => {
    const specWithRegistry = clusterSpec.parse({ ...spec, registry: { kind: 'cluster' } });
    expect(findBundleProblems(complete, specWithRegistry, hosts)).toMatchObject([
      { code: 'bundle.part-missing', params: { part: 'registry' } },
    ]);
    expect(suggestBuildCommand(complete, buildInventory(spec, buildAllFacts(spec)), specWithRegistry)).toContain('--registry');
  });
});
