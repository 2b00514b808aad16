import { readdir } from 'node:fs/promises';
import { afterEach, describe, expect, test } from 'vitest';
import type { OperationRequest } from '../../../shared/operations/requests.ts';
import { createSentinel, readClusterView } from '../simulator/cluster-view.fixture.ts';
import type { Practice } from '../simulator/practice.fixture.ts';
import { savedCluster } from '../simulator/saved-cluster.fixture.ts';
import { readRecord } from '../workspace/record.ts';

let practice: Practice;
afterEach(() => practice.close());

const backup = '20260131-093005';
const restore = { operation: 'restore', backup, requestedAt: '20260201-000000', cluster: 'practice' } as const;
const replaced = (node: string): OperationRequest => ({ operation: 'leave', nodes: [node], gone: 'replaced' });
const success = { outcome: 'success', problems: [] };

/** Loads a cluster and backs it up. Returns its spec and its API objects. */
async function setUpCluster(topology: 'external' | 'stacked') {
  const cluster = await savedCluster(3, 1, { topology });
  practice = cluster.practice;
  const { spec } = cluster;
  await createSentinel(practice, 'master-1');
  expect(await practice.operate({ operation: 'back-up', name: backup }, { spec })).toMatchObject(success);
  return { spec, before: await readClusterView(practice, 'master-1') };
}

describe.each(['external', 'stacked'] as const)('with %s etcd,', (topology) => {
  test('a restore leaves out two masters with wiped disks, which can then be replaced', async () => {
    const { spec, before } = await setUpCluster(topology);
    for (const host of ['master-1', 'master-3']) await practice.onHost(host).reinstall();
    expect(await practice.readState(spec)).toMatchObject({ kind: 'unresponsive' });
    expect(await practice.operate(restore, { spec })).toMatchObject({
      ...success,
      problems: [{ code: 'restore.replace-masters' }],
    });
    for (const host of ['master-1', 'master-3']) expect(await practice.operate(replaced(host), { spec })).toMatchObject(success);
    expect((await practice.deploy({ spec })).result).toMatchObject(success);
    expect(await practice.readState(spec)).toEqual({ kind: 'running' });
    const after = await readClusterView(practice, 'master-3');
    expect([after?.uid, after?.namespaces]).toEqual([before?.uid, before?.namespaces]);
  });
});

test('recovers from the loss of all masters by resetting the workers and restoring into a new cluster', async () => {
  const { before } = await setUpCluster('external');
  for (const host of ['master-1', 'master-2', 'master-3']) await practice.onHost(host).reinstall();
  await expect(practice.operate(restore)).rejects.toMatchObject({ problems: [{ code: 'restore.no-master' }] });
  expect(await practice.operate({ operation: 'reset', cluster: 'practice', skipBackup: true })).toMatchObject(success);
  expect((await practice.deploy()).result).toMatchObject(success);
  expect(await practice.operate(restore)).toMatchObject(success);
  const after = await readClusterView(practice, 'master-3');
  expect([after?.uid, after?.namespaces]).toEqual([before?.uid, before?.namespaces]);
});

test('deletes the keys of a lost master, and issues new keys to its replacement at the same address', async () => {
  await setUpCluster('external');
  const { pki, vault } = practice.workspace;
  const readServerKey = () => practice.onHost('master-2').readFile('/etc/kubernetes/pki/apiserver.key');
  const storedKeyNames = async () =>
    [...(await readdir(pki)), ...(await vault.names())].filter((name) => name.includes('master-2'));
  const oldKey = readServerKey();
  await practice.onHost('master-2').reinstall();
  expect(await storedKeyNames()).not.toEqual([]);
  expect(await practice.operate(replaced('master-2'))).toMatchObject(success);
  expect(await storedKeyNames()).toEqual([]);
  expect((await practice.deploy()).result).toMatchObject(success);
  expect(readServerKey()).toMatch(/PRIVATE KEY/);
  expect(readServerKey()).not.toBe(oldKey);
  expect((await readRecord(practice.workspace.dir))?.gone).toEqual([]);
});
