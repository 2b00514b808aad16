import { expect, test } from 'vitest';
import { buildTestBundle, buildTestSpec } from '../../test/fixtures/site.ts';
import { findBinary, findImage } from '../bundle/find.ts';
import { repositories } from '../catalog/repositories.ts';
import { listInstalledParts } from './installed-parts.ts';

test('the installed software has no intermediate version of an upgrade, and no registry that is not deployed', () => {
  const spec = buildTestSpec();
  const bundle = buildTestBundle(spec);
  const apiServer = findImage(bundle, repositories.apiServer) ?? expect.unreachable();
  const image = { ...apiServer, name: `${repositories.apiServer}:v1.37.3` };
  const binary = findBinary(bundle, 'kubeadm', 'amd64') ?? expect.unreachable();
  const extras = [
    { ...image, name: `${repositories.apiServer}:v1.20.1` },
    ...['kubeadm-1.20.1', 'registry'].map((name) => ({ ...binary, name })),
  ];
  const parts = [...extras, image, ...bundle.parts].map((part) => ({ ...part, licence: 'Apache-2.0' }));
  const names = listInstalledParts(spec, { ...bundle, parts }).map(({ name }) => name);
  expect([...new Set(names.filter((name) => /kube-apiserver|^kubeadm|^registry$/.test(name)))].sort()).toEqual([
    'kubeadm',
    image.name,
  ]);
});
