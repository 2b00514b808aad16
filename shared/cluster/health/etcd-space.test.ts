import { describe, expect, test } from 'vitest';
import { etcdUnmet } from './etcd.ts';
import { etcdStates } from './etcd-leader.ts';
import { etcdDatabases, etcdQuotaIn } from './etcd-space.ts';
import { nospace } from '../../../test/fixtures/etcd-nospace.ts';

describe.each(['3.5.12', '3.7.0'] as const)('etcd %s under NOSPACE', (version) => {
  test('still reports its leader, and the alarm', () => {
    expect(etcdStates(nospace.status[version])).toMatchObject([{ leads: true }]);
    expect(etcdDatabases(nospace.status[version])).toEqual([
      { endpoint: 'http://127.0.0.1:23791', revision: '3', size: 925696, alarms: ['NOSPACE'] },
    ]);
  });
});

test('the etcd health check reports alarms, and can ignore only NOSPACE', () => {
  expect(etcdUnmet(nospace.health, 1)).toEqual(['etcd-alarm: NOSPACE']);
  expect(etcdUnmet(nospace.health, 1, true)).toEqual([]);
  expect(etcdUnmet(nospace.health, 3, true)).toEqual(['etcd-members: 1/3']);
  expect(etcdUnmet(nospace.health.replace('NOSPACE', 'NOSPACE CORRUPT'), 1, true)).toEqual(['etcd-alarm: CORRUPT']);
  const timedOut = nospace.health.replace('Active Alarm(s): NOSPACE ', 'context deadline exceeded');
  expect(etcdUnmet(timedOut, 1, true)).toEqual(['http://127.0.0.1:23791']);
});

test('the quota is read from the metrics, and is unknown without them', () => {
  expect(etcdQuotaIn('etcd_server_quota_backend_bytes 2.147483648e+09\n')).toBe(2 ** 31);
  for (const answer of ['', 'etcd_server_quota_backend_bytes -1\n', 'etcd_server_quota_backend_bytes NaN\n'])
    expect(etcdQuotaIn(answer)).toBeUndefined();
});
