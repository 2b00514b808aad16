import { expect, test } from 'vitest';
import { buildTestRecord } from '../../test/fixtures/cluster.ts';
import { buildTestBundle, clusterUid, buildAllFacts, buildTestSpec } from '../../test/fixtures/site.ts';
import { clusterSpec } from '../spec/cluster-spec.ts';
import { assembleSite } from '../cluster/site.ts';
import { auditSpace } from './audit-log.ts';

const mounts = (freeBytes: number) => ({ mounts: [{ path: '/var', type: 'ext4', sizeBytes: 1e11, freeBytes }] });
const found = (hardening: string, deployedHardening?: 'standard' | 'strict') => {
  const spec = clusterSpec.parse({ ...buildTestSpec(), hardening });
  const facts = buildAllFacts(spec, { m1: mounts(19e9), m2: mounts(21e9), w1: mounts(1) });
  const record = deployedHardening && buildTestRecord({ ...spec, hardening: deployedHardening });
  return auditSpace
    .run(assembleSite(spec, clusterUid, facts, buildTestBundle(spec), { record }))
    .map(({ problem: { host, params } }) => [host, params]);
};

test('warns of too little disk space on a master when audit logging is turned on', () => {
  expect(found('strict')).toEqual([['m1', { path: '/var', free: 19, needed: 20 }]]);
  expect(found('strict', 'standard')).toHaveLength(1);
  expect(found('strict', 'strict')).toEqual([]);
  expect(found('standard')).toEqual([]);
});
