import { afterEach, expect, it } from 'vitest';
import { unitPath } from '../../../shared/model/layout.ts';
import { autoRenewal } from '../../../shared/templates/auto-renewal.ts';
import type { Practice } from './practice.fixture.ts';
import { savedCluster } from './saved-cluster.fixture.ts';

let practice: Practice;
afterEach(() => practice.close());

const hostsWith = (path: string) =>
  practice.hosts.all.map(({ name }) => name).filter((host) => practice.onHost(host).readFile(path) !== undefined);

it('apply installs the renewal timer and the etcd CA key on the masters, and removes both when autoRenew is off', async () => {
  ({ practice } = await savedCluster(3, 1));
  const { spec } = practice;
  const masters = ['master-1', 'master-2', 'master-3'];
  expect(hostsWith(autoRenewal.etcdAuthorityKey)).toEqual([]);

  const withAutoRenewal = { ...spec, certificates: { ...spec.certificates, autoRenew: true } };
  expect((await practice.deploy({ spec: withAutoRenewal })).result.problems).toEqual([]);
  expect([hostsWith(unitPath(autoRenewal.timer)), hostsWith(autoRenewal.etcdAuthorityKey)]).toEqual([masters, masters]);
  expect((await practice.deploy({ spec: withAutoRenewal })).changes).toBe(0);

  expect((await practice.deploy()).result.problems).toEqual([]);
  expect([hostsWith(unitPath(autoRenewal.timer)), hostsWith(autoRenewal.etcdAuthorityKey)]).toEqual([[], []]);
});

it('refuses an operation while a master renews its certificates, and names that master', async () => {
  ({ practice } = await savedCluster(3, 1));
  const shutDown = { operation: 'shut-down' } as const;
  practice.onHost('master-2').startAutoRenewal();
  await expect(practice.operate(shutDown)).rejects.toMatchObject({ problems: [{ code: 'node.renewing', host: 'master-2' }] });
  expect(await practice.readState()).toEqual({ kind: 'standing' });
  practice.onHost('master-2').stopUnit(autoRenewal.service);
  expect(await practice.operate(shutDown)).toMatchObject({ outcome: 'success' });
});
