import { describe, expect, test } from 'vitest';
import { type SiteOverrides, runCheckSummary, runCheckParams, buildTestSite } from '../../test/fixtures/findings.ts';
import { buildTestSpec } from '../../test/fixtures/site.ts';
import { networkSchema } from '../components/chosen.ts';
import { bundle } from './bundle.ts';

test('a bundle for another Kubernetes version causes a single finding, not one per missing part', () => {
  expect(runCheckSummary(bundle, { bundle: (b) => ({ ...b, kubernetes: '1.35.4', parts: [] }) })).toEqual([
    'blocker - bundle.version-missing',
  ]);
});

test('reports each part that is missing or only there for another architecture', () => {
  const change: SiteOverrides = {
    bundle: (b) => ({
      ...b,
      parts: b.parts
        .filter((part) => part.name !== 'kubelet')
        .map((part) => (part.kind === 'image' && part.name.includes('coredns') ? { ...part, arch: 'arm64' as const } : part)),
    }),
  };
  expect(runCheckSummary(bundle, change)).toEqual(['blocker - bundle.part-missing', 'blocker - bundle.part-missing']);
  expect(runCheckParams(bundle, change).map((p) => p['part'])).toEqual(['kubelet', 'registry.k8s.io/coredns/coredns']);
});

test('an architecture that only workers have needs nothing of the control plane', () => {
  const ofMasters = /^etcd|^helm$|kube-(apiserver|controller-manager|scheduler)/;
  const withArm64 = (host: string): SiteOverrides => ({
    facts: { [host]: { arch: 'arm64' } },
    bundle: (b) => ({
      ...b,
      parts: [
        ...b.parts,
        ...b.parts.flatMap((part) =>
          (part.kind === 'binary' || part.kind === 'image') && !ofMasters.test(part.name)
            ? [{ ...part, arch: 'arm64' as const }]
            : [],
        ),
      ],
    }),
  });
  expect(runCheckSummary(bundle, withArm64('w1'))).toEqual([]);
  expect(runCheckParams(bundle, withArm64('m2')).map((p) => p['part'])).toContain('registry.k8s.io/kube-apiserver');
});

test('stacked etcd needs the etcd image, and external etcd needs the binary', () => {
  const without = (name: RegExp): SiteOverrides => ({
    bundle: (b) => ({ ...b, parts: b.parts.filter((part) => !name.test(part.name)) }),
  });
  expect(runCheckSummary(bundle, { topology: 'stacked', ...without(/^registry.k8s.io\/etcd:/) })).toHaveLength(1);
  expect(runCheckSummary(bundle, { topology: 'external', ...without(/^registry.k8s.io\/etcd:/) })).toEqual([]);
  expect(runCheckSummary(bundle, { topology: 'external', ...without(/^etcd$/) })).toHaveLength(1);
});

describe('a CNI whose manifest is in the bundle', () => {
  const withNetwork = (settings: object, ...rest: readonly Pick<SiteOverrides, 'bundle'>[]): SiteOverrides => {
    const { network } = buildTestSpec();
    return { spec: { network: { ...network, plugin: networkSchema.parse(settings) } }, ...rest[0] };
  };
  const without = (name: RegExp): Pick<SiteOverrides, 'bundle'> => ({
    bundle: (b) => ({ ...b, parts: b.parts.filter((part) => !name.test(part.name)) }),
  });

  test('needs the manifest and the images that it names', () => {
    expect(runCheckSummary(bundle, withNetwork({ kind: 'calico' }))).toEqual([]);
    expect(runCheckSummary(bundle, withNetwork({ kind: 'calico' }, without(/calico-vxlan/)))).toEqual([
      'blocker - bundle.manifest-lacking',
    ]);
    const withoutImage = withNetwork({ kind: 'calico' }, without(/calico\/node/));
    expect(runCheckSummary(bundle, withoutImage)).toEqual(['blocker - bundle.part-missing']);
    expect(runCheckParams(bundle, withoutImage)[0]?.['part']).toMatch(/^quay.io\/calico\/node:v/);
  });

  test('must have its pods in the namespace that the spec names', () => {
    const withNamespace = (namespace: string): SiteOverrides =>
      withNetwork(
        { kind: 'manifest', file: 'canal.yaml', configuration: '10-canal.conflist', namespace },
        {
          bundle: (b) => ({
            ...b,
            parts: b.parts.map((part) =>
              part.kind === 'file' ? { ...part, text: part.text?.replaceAll('kube-system', 'net') } : part,
            ),
          }),
        },
      );
    expect(runCheckSummary(bundle, withNamespace('net'))).toEqual([]);
    expect(runCheckSummary(bundle, withNamespace('kube-system'))).toEqual(['blocker - check.network-namespace']);
  });
});

test('a joining node needs the running version of the CNI images, but not third-party images', () => {
  const flannel = 'ghcr.io/flannel-io/flannel:v0.1';
  const findings = bundle.run({ ...buildTestSite(), daemonSetImages: ['harbor.corp/net/multus:v4', flannel] });
  expect(findings.map(({ problem }) => problem.params['part'])).toEqual([flannel]);
});

test('a changed add-on needs the images of its new manifest, not the running images', () => {
  const image = 'docker.io/corp/page:v2';
  const page = { kind: 'chart', chart: 'page', namespace: 'default', values: {}, images: [image] } as const;
  const chart = {
    kind: 'chart',
    name: 'page',
    version: '2.0.0',
    arch: 'any',
    digest: `sha256:${'0'.repeat(64)}`,
    size: 1,
  } as const;
  const site = buildTestSite({ bundle: (manifest) => ({ ...manifest, parts: [...manifest.parts, chart] }) });
  const findings = bundle.run({
    ...site,
    spec: { ...site.spec, applications: [{ ...page, images: [image] }] },
    daemonSetImages: ['docker.io/corp/page:v1'],
  });
  expect(findings.map(({ problem }) => problem.params['part'])).toEqual([image]);
});
