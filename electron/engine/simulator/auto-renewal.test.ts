import { afterEach, expect, it } from 'vitest';
import { unitPath } from '../../../shared/model/layout.ts';
import { autoRenewal } from '../../../shared/templates/auto-renewal.ts';
import type { Practice } from './practise.fixture.ts';
import { savedCluster } from './saved-cluster.fixture.ts';

let practice: Practice;
afterEach(() => practice.close());

const hostsWith = (path: string) =>
  practice.hosts.all.map(({ name }) => name).filter((host) => practice.harm(host).readFile(path) !== undefined);

it('an apply gives the masters their timers and the key of etcd’s CA, and another takes both away', async () => {
  ({ practice } = await savedCluster(3, 1));
  const { spec } = practice;
  const masters = ['master-1', 'master-2', 'master-3'];
  expect(hostsWith(autoRenewal.etcdAuthorityKey)).toEqual([]);

  const renewing = { ...spec, certificates: { ...spec.certificates, autoRenew: true } };
  expect((await practice.deploy({ spec: renewing })).result.problems).toEqual([]);
  expect([hostsWith(unitPath(autoRenewal.timer)), hostsWith(autoRenewal.etcdAuthorityKey)]).toEqual([masters, masters]);
  expect((await practice.deploy({ spec: renewing })).changes).toBe(0);

  expect((await practice.deploy()).result.problems).toEqual([]);
  expect([hostsWith(unitPath(autoRenewal.timer)), hostsWith(autoRenewal.etcdAuthorityKey)]).toEqual([[], []]);
});

it('an operation changes nothing while a master renews, and says which one does', async () => {
  ({ practice } = await savedCluster(3, 1));
  const shutDown = { operation: 'shut-down' } as const;
  practice.harm('master-2').beginRenewal();
  await expect(practice.operate(shutDown)).rejects.toMatchObject({ problems: [{ code: 'node.renewing', host: 'master-2' }] });
  expect(await practice.stateNow()).toEqual({ kind: 'standing' });
  practice.harm('master-2').stopUnit(autoRenewal.service);
  expect(await practice.operate(shutDown)).toMatchObject({ outcome: 'success' });
});
