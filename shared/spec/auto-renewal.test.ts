import { expect, test } from 'vitest';
import { buildTestSpec } from '../../test/fixtures/site.ts';
import type { ClusterSpec } from './cluster-spec.ts';
import { validateSpec } from './rules.ts';

const baseSpec = buildTestSpec();
const certificates = { ...baseSpec.certificates, autoRenew: true };
const rejectionReasons = (change: Partial<ClusterSpec>) =>
  validateSpec({ ...baseSpec, certificates, ...change }).map(({ params }) => params['why']);

test('rejects automatic certificate renewal with strict hardening, before 1.31, or with a short validity', () => {
  expect(rejectionReasons({})).toEqual([]);
  expect(rejectionReasons({ hardening: 'strict' })).toEqual(['strict']);
  expect(rejectionReasons({ kubernetes: { version: '1.30.1' } })).toEqual(['version']);
  const validity = { authorities: 3650, leaves: 7 };
  expect(rejectionReasons({ certificates: { ...certificates, validity } })).toEqual(['short']);
});
