import { expect, test } from 'vitest';
import type { ClusterState } from '../../shared/cluster/state.ts';
import { buildClusterStatus } from '../../shared/cluster/status.ts';
import { emptyHost, buildEtcdMember, buildObservedHosts, buildTestRecord } from '../../test/fixtures/cluster.ts';
import { clusterUid, buildTestSpec } from '../../test/fixtures/site.ts';
import { statusLine, buildStatusLine } from './status-json.ts';

const spec = buildTestSpec();
const lineWith = (change: Parameters<typeof buildObservedHosts>[1], vipHolders: readonly string[], state?: ClusterState) => {
  const observation = {
    record: buildTestRecord(spec),
    observed: buildObservedHosts(spec, change),
    vipHolders,
    mounts: new Map(),
  };
  const status = buildClusterStatus(spec, clusterUid, { ...observation, problems: [], backups: [], skipped: [] });
  return statusLine.parse(buildStatusLine({ ...status, ...(state && { state }) }));
};

test('the JSON status keeps the fields of version 0.1.0 and their meaning', () => {
  const full = { ...buildEtcdMember('m2', ['m1', 'm2', 'm3']), alarms: ['NOSPACE' as const] };
  const line = lineWith({ m2: { etcd: full }, m3: { ...emptyHost, reached: false }, w1: emptyHost }, ['m1']);
  expect(line.vipHolders).toEqual(['m1']);
  expect(line.hosts.map(({ ofThisCluster }) => ofThisCluster)).toEqual([true, true, false, false]);
  expect(line.etcd.map(({ endpoint, healthy }) => [endpoint, healthy])).toEqual([
    ['https://10.0.0.11:2379', true],
    ['https://10.0.0.12:2379', false],
    ['https://10.0.0.13:2379', false],
  ]);
  expect(line.warnings).toMatchObject([{ code: 'etcd.nospace' }]);
});

test('the JSON status has empty lists when no API server responds and no host holds the VIP', () => {
  expect(lineWith({ m1: emptyHost, m2: emptyHost, m3: emptyHost }, [])).toMatchObject({ nodes: [], vipHolders: [] });
});

test.each<[ClusterState, string]>([
  [{ kind: 'partly-deployed', initStarted: false }, '{"kind":"begun","founded":false}'],
  [{ kind: 'partly-deployed', initStarted: true }, '{"kind":"begun","founded":true}'],
  [{ kind: 'running' }, '{"kind":"standing"}'],
  [{ kind: 'unresponsive', said: ['m1: -'] }, '{"kind":"silent","said":["m1: -"]}'],
  [{ kind: 'split', said: [] }, '{"kind":"split","said":[]}'],
])('the JSON status has the state %j as 0.5.0 printed it', (state, printed) => {
  expect(JSON.stringify(lineWith({}, [], state).state)).toBe(printed);
});
