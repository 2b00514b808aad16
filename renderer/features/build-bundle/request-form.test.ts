import { expect, test } from 'vitest';
import {
  emptyForm,
  emptySystem,
  findInvalidFields,
  inventoryToForm,
  requestToForm,
  formToRequest,
  type RequestForm,
  listVersions,
} from './request-form.ts';

const debian = { ...emptySystem('debian12'), keys: '/keys.asc' };
const filled: RequestForm = {
  ...emptyForm,
  out: ' /media/site.barque ',
  key: '/home/me/ours.key',
  split: 'cd',
  archs: ['amd64', 'arm64'],
  mirrors: 'registry.k8s.io=mirror.example.com/k8s\n\n  ghcr.io=http://127.0.0.1:5000 \n',
  packages: 'chrony, rocky9/conntrack-tools',
  systems: [debian],
};

test('the bundle form is converted into a build request, with one list entry for each line', () => {
  const result = formToRequest(filled);
  expect(result).toMatchObject({
    request: {
      out: '/media/site.barque',
      mirrors: ['registry.k8s.io=mirror.example.com/k8s', 'ghcr.io=http://127.0.0.1:5000'],
      packages: ['chrony', 'rocky9/conntrack-tools'],
      split: 629_145_600,
    },
  });
});

test('a bundle build request round-trips through the form', () => {
  const dvd = { ...debian, repositories: '/media/debian-12-DVD-1.iso', isoSums: '/media/SHA256SUMS' };
  for (const systems of [[debian], [dvd]]) {
    const result = formToRequest({ ...filled, systems });
    if (!('request' in result)) throw new Error(result.missing);
    expect(formToRequest(requestToForm(result.request))).toEqual(result);
  }
});

test('OS packages need signing keys if they come from the network, but not from an ISO image', () => {
  const dvd = { ...emptySystem('debian12'), repositories: '/media/a.iso\n/media/b.iso', isoSums: '/media/SHA256SUMS' };
  expect(formToRequest({ ...filled, systems: [dvd] })).toMatchObject({
    request: { systems: [{ repositories: ['/media/a.iso', '/media/b.iso'], isoSums: ['/media/SHA256SUMS'] }] },
  });
  const both = { ...dvd, repositories: '/media/a.iso\ndeb https://deb.example.com/debian bookworm main' };
  expect(formToRequest({ ...filled, systems: [both] })).toEqual({ missing: 'systems' });
});

test.each([
  ['no file', { out: ' ' }, 'out'],
  ['no architecture', { archs: [] }, 'archs'],
  ['packages without a system', { systems: [] }, 'systems'],
  ['packages without the keys of their repositories', { systems: [{ ...debian, keys: '' }] }, 'systems'],
  ['an invalid package name', { packages: 'a b' }, 'invalid'],
] as const)('with %s, the form reports what is missing', (_, change: Partial<RequestForm>, missing) => {
  expect(formToRequest({ ...filled, ...change })).toEqual({ missing });
});

test('a host inventory fills in the bundle form; its operating systems are used only if it requests packages', () => {
  const host = { name: 'a', arch: 'arm64', os: { id: 'rocky', version: '9.4' }, kernel: '5.14', cgroup: 'v2' as const };
  const inventory = { schema: 'barque-inventory/v1' as const, kubernetes: '1.34.4', network: 'flannel' as const, packages: [] };
  const siteInventory = {
    ...inventory,
    hosts: [host, { ...host, name: 'b', arch: 'amd64' }, { ...host, name: 'c', arch: 'mips' }],
  };
  expect(inventoryToForm(siteInventory)).toEqual({ kubernetes: '1.34.4', network: 'flannel', archs: ['amd64', 'arm64'] });
  expect(inventoryToForm({ ...siteInventory, packages: ['chrony'] })).toMatchObject({
    packages: 'chrony',
    systems: [{ system: 'rocky9', repositories: '', keys: '' }],
  });
  const form = { ...filled, ...inventoryToForm({ ...siteInventory, packages: ['chrony', 'rocky9/socat'] }) };
  expect(formToRequest(form)).toEqual({ missing: 'systems' });
});

test('the newest Kubernetes version is selected by default', () => {
  expect(emptyForm.kubernetes).toBe(listVersions()[0]);
  expect(listVersions()[0]?.localeCompare(listVersions()[1] ?? '', 'en', { numeric: true })).toBe(1);
});

test('an invalid version, proxy or mirror rule is reported on its field', () => {
  expect(findInvalidFields(emptyForm)).toEqual({ kubernetes: false, proxy: false, mirror: undefined });
  const invalid = { kubernetes: 'latest', proxy: 'no proxy', mirrors: 'docker.io=hub.example.com\nquay.io' };
  expect(findInvalidFields(invalid)).toEqual({ kubernetes: true, proxy: true, mirror: 'quay.io' });
});

test('a bundle without Kubernetes needs content of its own, but no CNI manifest, and a resumed build stays without it', () => {
  const form = { ...emptyForm, out: '/apps.barque', network: 'manifest', alone: true } as const;
  expect(formToRequest(form)).toEqual({ missing: 'content' });
  const parsed = formToRequest({ ...form, images: 'nginx:1.29' });
  expect('request' in parsed && requestToForm(parsed.request)).toEqual({ ...form, images: 'nginx:1.29' });
});
