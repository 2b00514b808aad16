import { expect, test } from 'vitest';
import { statusIn } from '../../shared/cluster/status.ts';
import { bare, memberOf, observedOf, recordFor } from '../../test/fixtures/cluster.ts';
import { clusterUid, specOf } from '../../test/fixtures/site.ts';
import { statusLine, statusLineOf } from './status-json.ts';

const spec = specOf();
const lineWith = (change: Parameters<typeof observedOf>[1], vipHolders: readonly string[]) => {
  const observation = { record: recordFor(spec), observed: observedOf(spec, change), vipHolders, mounts: new Map() };
  return statusLine.parse(statusLineOf(statusIn(spec, clusterUid, { ...observation, problems: [], backups: [], skipped: [] })));
};

test('keeps the fields of version 0.1.0 and their meaning', () => {
  const full = { ...memberOf('m2', ['m1', 'm2', 'm3']), alarms: ['NOSPACE' as const] };
  const line = lineWith({ m2: { etcd: full }, m3: { ...bare, reached: false }, w1: bare }, ['m1']);
  expect(line.vipHolders).toEqual(['m1']);
  expect(line.hosts.map(({ ofThisCluster }) => ofThisCluster)).toEqual([true, true, false, false]);
  expect(line.etcd.map(({ endpoint, healthy }) => [endpoint, healthy])).toEqual([
    ['https://10.0.0.11:2379', true],
    ['https://10.0.0.12:2379', false],
    ['https://10.0.0.13:2379', false],
  ]);
  expect(line.warnings).toMatchObject([{ code: 'etcd.nospace' }]);
});

test('has empty lists when no API server responds and no host holds the VIP', () => {
  expect(lineWith({ m1: bare, m2: bare, m3: bare }, [])).toMatchObject({ nodes: [], vipHolders: [] });
});
