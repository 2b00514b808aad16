import { describe, expect, test } from 'vitest';
import { checkEtcdHealthOutput } from './etcd.ts';
import { parseEtcdStates } from './etcd-leader.ts';
import { parseEtcdDatabases, parseEtcdQuota } from './etcd-space.ts';
import { nospace } from '../../../test/fixtures/etcd-nospace.ts';

describe.each(['3.5.12', '3.7.0'] as const)('etcd %s under NOSPACE', (version) => {
  test('still reports its leader, and the alarm', () => {
    expect(parseEtcdStates(nospace.status[version])).toMatchObject([{ leads: true }]);
    expect(parseEtcdDatabases(nospace.status[version])).toEqual([
      { endpoint: 'http://127.0.0.1:23791', revision: '3', size: 925696, alarms: ['NOSPACE'] },
    ]);
  });
});

test('the etcd health check reports alarms, and can ignore only NOSPACE', () => {
  expect(checkEtcdHealthOutput(nospace.health, 1)).toEqual(['etcd-alarm: NOSPACE']);
  expect(checkEtcdHealthOutput(nospace.health, 1, true)).toEqual([]);
  expect(checkEtcdHealthOutput(nospace.health, 3, true)).toEqual(['etcd-members: 1/3']);
  expect(checkEtcdHealthOutput(nospace.health.replace('NOSPACE', 'NOSPACE CORRUPT'), 1, true)).toEqual(['etcd-alarm: CORRUPT']);
  const timedOut = nospace.health.replace('Active Alarm(s): NOSPACE ', 'context deadline exceeded');
  expect(checkEtcdHealthOutput(timedOut, 1, true)).toEqual(['http://127.0.0.1:23791']);
});

test('the quota is read from the metrics, and is unknown without them', () => {
  expect(parseEtcdQuota('etcd_server_quota_backend_bytes 2.147483648e+09\n')).toBe(2 ** 31);
  for (const answer of ['', 'etcd_server_quota_backend_bytes -1\n', 'etcd_server_quota_backend_bytes NaN\n'])
    expect(parseEtcdQuota(answer)).toBeUndefined();
});
