import { describe, expect, test } from 'vitest';
import { type Change, found, params, siteWith } from '../../test/fixtures/findings.ts';
import { specOf } from '../../test/fixtures/site.ts';
import { networkSchema } from '../components/chosen.ts';
import { bundle } from './bundle.ts';

test('a bundle for another version is reported as that, not part by part', () => {
  expect(found(bundle, { bundle: (b) => ({ ...b, kubernetes: '1.35.4', parts: [] }) })).toEqual([
    'blocker - bundle.version-missing',
  ]);
});

test('each part is reported that is missing, or there only for another architecture', () => {
  const change: Change = {
    bundle: (b) => ({
      ...b,
      parts: b.parts
        .filter((part) => part.name !== 'kubelet')
        .map((part) => (part.kind === 'image' && part.name.includes('coredns') ? { ...part, arch: 'arm64' as const } : part)),
    }),
  };
  expect(found(bundle, change)).toEqual(['blocker - bundle.part-missing', 'blocker - bundle.part-missing']);
  expect(params(bundle, change).map((p) => p['part'])).toEqual(['kubelet', 'registry.k8s.io/coredns/coredns']);
});

test('stacked etcd needs the image, external etcd the program', () => {
  const without = (name: RegExp): Change => ({
    bundle: (b) => ({ ...b, parts: b.parts.filter((part) => !name.test(part.name)) }),
  });
  expect(found(bundle, { topology: 'stacked', ...without(/^registry.k8s.io\/etcd:/) })).toHaveLength(1);
  expect(found(bundle, { topology: 'external', ...without(/^registry.k8s.io\/etcd:/) })).toEqual([]);
  expect(found(bundle, { topology: 'external', ...without(/^etcd$/) })).toHaveLength(1);
});

describe('a pod network whose manifest comes with the bundle', () => {
  const withNetwork = (settings: object, ...rest: readonly Pick<Change, 'bundle'>[]): Change => {
    const { network } = specOf();
    return { spec: { network: { ...network, plugin: networkSchema.parse(settings) } }, ...rest[0] };
  };
  const without = (name: RegExp): Pick<Change, 'bundle'> => ({
    bundle: (b) => ({ ...b, parts: b.parts.filter((part) => !name.test(part.name)) }),
  });

  test('needs the manifest and the images that it names', () => {
    expect(found(bundle, withNetwork({ kind: 'calico' }))).toEqual([]);
    expect(found(bundle, withNetwork({ kind: 'calico' }, without(/calico-vxlan/)))).toEqual([
      'blocker - bundle.manifest-lacking',
    ]);
    const lacking = withNetwork({ kind: 'calico' }, without(/calico\/node/));
    expect(found(bundle, lacking)).toEqual(['blocker - bundle.part-missing']);
    expect(params(bundle, lacking)[0]?.['part']).toMatch(/^quay.io\/calico\/node:v/);
  });

  test('has its pods where the tests look for them', () => {
    const own = (namespace: string): Change =>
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
    expect(found(bundle, own('net'))).toEqual([]);
    expect(found(bundle, own('kube-system'))).toEqual(['blocker - check.network-namespace']);
  });
});

test('a node that joins needs the pod network in the version that runs, and no images of others', () => {
  const flannel = 'ghcr.io/flannel-io/flannel:v0.1';
  const findings = bundle.run({ ...siteWith(), running: ['harbor.corp/net/multus:v4', flannel] });
  expect(findings.map(({ problem }) => problem.params['part'])).toEqual([flannel]);
});

test('an application that is changed needs the images of its new manifest, whatever runs', () => {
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
  const site = siteWith({ bundle: (held) => ({ ...held, parts: [...held.parts, chart] }) });
  const findings = bundle.run({
    ...site,
    spec: { ...site.spec, applications: [{ ...page, images: [image] }] },
    running: ['docker.io/corp/page:v1'],
  });
  expect(findings.map(({ problem }) => problem.params['part'])).toEqual([image]);
});
