import { expect, test } from 'vitest';
import { specOf } from '../../test/fixtures/site.ts';
import type { ClusterSpec } from '../schema/cluster-spec.ts';
import { rules } from './rules.ts';

const usual = specOf();
const certificates = { ...usual.certificates, autoRenew: true };
const allowedWith = (change: Partial<ClusterSpec>) =>
  rules({ ...usual, certificates, ...change }).map(({ params }) => params['allowed']);

test('masters are not asked to renew their certificates where they could not', () => {
  expect(allowedWith({})).toEqual([]);
  expect(allowedWith({ hardening: 'strict' })).toEqual([['false (hardening: strict)']]);
  expect(allowedWith({ kubernetes: { version: '1.30.1' } })).toEqual([['false (kubernetes.version < 1.31)']]);
  const validity = { authorities: 3650, leaves: 7 };
  expect(allowedWith({ certificates: { ...certificates, validity } })).toEqual([['false (certificates.validity.leaves < 30)']]);
});
