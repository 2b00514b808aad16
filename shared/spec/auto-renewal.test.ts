import { expect, test } from 'vitest';
import { specOf } from '../../test/fixtures/site.ts';
import type { ClusterSpec } from './cluster-spec.ts';
import { rules } from './rules.ts';

const usual = specOf();
const certificates = { ...usual.certificates, autoRenew: true };
const refusedWith = (change: Partial<ClusterSpec>) =>
  rules({ ...usual, certificates, ...change }).map(({ params }) => params['why']);

test('masters are not asked to renew their certificates where they could not', () => {
  expect(refusedWith({})).toEqual([]);
  expect(refusedWith({ hardening: 'strict' })).toEqual(['strict']);
  expect(refusedWith({ kubernetes: { version: '1.30.1' } })).toEqual(['version']);
  const validity = { authorities: 3650, leaves: 7 };
  expect(refusedWith({ certificates: { ...certificates, validity } })).toEqual(['short']);
});
