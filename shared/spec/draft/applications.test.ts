import { expect, test } from 'vitest';
import { bundleOf, specOf as fixture } from '../../../test/fixtures/site.ts';
import { clusterSpec } from '../cluster-spec.ts';
import { addOnsIn, applicationsIn, applicationsOf } from './applications.ts';
import { draftOf } from './draft-of.ts';
import { specOf } from './spec.ts';

const blob = { digest: `sha256:${'0'.repeat(64)}`, size: 1, arch: 'any' } as const;

test('a package offers its charts and manifests, but neither other files nor the manifests of pod networks', () => {
  const bundle = bundleOf(fixture());
  const parts = [
    { kind: 'file', name: 'metrics.yaml', text: 'kind: List', ...blob },
    { kind: 'file', name: 'canal.yaml', text: 'kind: List', ...blob },
    { kind: 'file', name: 'manual.pdf', ...blob },
    { kind: 'chart', name: 'harbor', version: '1.18.0', ...blob },
  ] as const;
  expect(applicationsIn({ ...bundle, parts: [...bundle.parts, ...parts] })).toEqual(['metrics.yaml', 'harbor']);
});

test.each([
  ['without settings have a field', { kind: 'chart', chart: 'harbor' }, ['metrics.yaml', 'harbor']],
  ['with settings are among the further ones', { kind: 'chart', chart: 'harbor', values: { a: 1 } }, undefined],
])('applications %s, and the spec stays the same', (_, chart, names) => {
  const spec = clusterSpec.parse({ ...fixture(), applications: [{ kind: 'manifest', file: 'metrics.yaml' }, chart] });
  const draft = draftOf(spec);
  expect(draft.applications).toEqual(names);
  expect(draft.more.includes('harbor')).toBe(names === undefined);
  expect(specOf(draft)).toMatchObject({ spec: { applications: spec.applications } });
});

test("an add-on is offered as such, but not a file of the operator's with the same name", () => {
  const bundle = bundleOf(fixture());
  const parts = [
    { kind: 'file', name: 'metallb-native.yaml', text: 'kind: List', source: 'https://example.org/metallb-native.yaml', ...blob },
    { kind: 'file', name: 'local-path-storage.yaml', text: 'kind: List', ...blob },
  ] as const;
  const both = { ...bundle, parts: [...bundle.parts, ...parts] };
  expect([addOnsIn(both), applicationsIn(both)]).toEqual([['metallb'], ['local-path-storage.yaml']]);
});

test('add-ons have fields, and a range may be typed with spaces and any dash', () => {
  const typed = { volumes: '/data/v/', addressPool: '10.9.0.200 ～ 10.9.0.220，10.9.0.224/28' };
  const draft = draftOf(clusterSpec.parse({ ...fixture(), ...applicationsOf(typed) }));
  expect(draft).toMatchObject({ volumes: '/data/v', addressPool: '10.9.0.200-10.9.0.220, 10.9.0.224/28' });
  expect(draft.more).not.toContain('applications');
});

test('a wrong pool is reported at its field', () => {
  const made = specOf({ ...draftOf(clusterSpec.parse(fixture())), addressPool: '10.244.0.0/24' });
  expect(made).toMatchObject({ problems: [{ problem: { code: 'spec.pool-taken' }, places: [{ field: 'addressPool' }] }] });
});

test('NFS is the default storage class if there is no other, and add-ons without settings are a list', () => {
  const typed = { nfsExport: ' 10.9.0.9：/data/k8s/', addOns: ['monitoring', 'gateway'] };
  const spec = clusterSpec.parse({ ...fixture(), ...applicationsOf(typed) });
  expect(spec.applications).toMatchObject([
    { kind: 'nfs', export: '10.9.0.9:/data/k8s', default: true },
    { kind: 'gateway' },
    { kind: 'monitoring' },
  ]);
  expect(draftOf(spec)).toMatchObject({ nfsExport: '10.9.0.9:/data/k8s', addOns: ['gateway', 'monitoring'] });
  expect(applicationsOf({ ...typed, volumes: '' }).applications).toContainEqual(
    expect.objectContaining({ kind: 'nfs', default: false }),
  );
});
