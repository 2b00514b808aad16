// The calls of the console, on an adopted cluster.
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test, vi } from 'vitest';
import type { Input } from '../../../shared/contract/engine-api.ts';
import { createAdoptedObserver } from '../adopt/observer.ts';
import { readAdopted } from '../workspace/record.ts';
import { startSite } from './adopt.fixture.ts';

const { signal } = new AbortController();
type Site = Awaited<ReturnType<typeof startSite>>;

async function first<Item>(stream: AsyncIterable<Item>): Promise<Item> {
  for await (const item of stream) return item;
  throw new Error('the stream was empty');
}

async function run({ api, dir }: Site, order: Input<'operations.begin'>['order']) {
  const { run: id } = await api['operations.begin']({ dir, order }, signal);
  const events = [];
  for await (const item of api['runs.follow']({ dir, run: id }, signal)) if (item.type === 'events') events.push(...item.events);
  return events.at(-1);
}

async function adopted(): Promise<Site> {
  const site = await startSite(10);
  await site.adopt();
  return site;
}

test('it is in the one list, also with only the assessment that release 0.4.0 kept', async () => {
  const { api, dir } = await adopted();
  const health = { verdict: 'at-risk', nodes: { ready: 4, all: 4 }, expires: expect.any(String) as unknown };
  const list = async () => (await api['clusters.list']({}, signal)).clusters;
  expect(await list()).toMatchObject([{ name: 'shop', adopted: true, stands: true, stage: 'finished', health }]);
  await rm(join(dir, 'health.json'));
  expect(await list()).toMatchObject([{ health }]);
});

test('it has a status, failures, a node’s details and logs', async () => {
  const { api, dir } = await adopted();
  expect(await first(api['status.look']({ dir }, signal))).toMatchObject({
    status: { state: { kind: 'running' }, etcd: { length: 3 }, health: { availability: { state: 'working' }, tolerates: 0 } },
  });
  expect(await first(api['diagnostics.failures']({ dir, via: 'master-2' }, signal))).toMatchObject({ failures: { pods: [] } });
  expect(await first(api['status.node']({ dir, node: 'worker-1', via: 'master-1' }, signal))).toMatchObject({
    details: { conditions: [{ type: 'Ready', status: 'True' }] },
  });
  expect((await api['hosts.keys']({ dir }, signal)).keys.filter(({ host }) => host !== undefined)).toHaveLength(4);
  const readLog = (node: string) =>
    first(api['logs.read']({ dir, node, source: { service: 'kubelet' }, tail: 5, follow: false }, signal));
  expect(await readLog('worker-1')).toMatchObject({ type: 'lines' });
  await expect(readLog('worker-9')).rejects.toThrow('leave.unknown');
});

test('its operations are previewed and run like any other, and a release takes it off the list', async () => {
  const site = await adopted();
  const { api, dir } = site;
  const order = { operation: 'back-up', name: '20300101-000000-000' } as const;
  const preview = [];
  for await (const item of api['operations.preview']({ dir, order }, signal)) preview.push(item);
  expect(preview.at(-1)).toMatchObject({ type: 'plan', impact: {} });
  expect(await run(site, order)).toMatchObject({ outcome: 'success' });
  expect(await site.backups()).toMatchObject([{ name: order.name }]);
  expect(await run(site, { operation: 'shut-down' })).toMatchObject({
    outcome: 'failed',
    problems: [{ code: 'adopt.unsupported' }],
  });

  expect(await run(site, { operation: 'release' })).toMatchObject({ outcome: 'success' });
  await api['clusters.open']({ dir }, signal);
  expect((await api['clusters.list']({}, signal)).clusters).toEqual([]);
  const { dir: own } = await api['clusters.create']({ name: 'own' }, signal);
  await expect(api['operations.begin']({ dir: own, order: { operation: 'release' } }, signal)).rejects.toThrow(
    'adopt.not-adopted',
  );
});

test('a restore is resumed only with the cluster’s name', async () => {
  const site = await adopted();
  const { api, dir, hosts } = site;
  const { backup } = await site.backUp();
  hosts.injectFault('master-3', 'disk-full');
  expect(await run(site, { operation: 'restore', backup, requestedAt: '20300101-000000-000', cluster: 'shop' })).toMatchObject({
    outcome: 'failed',
  });
  hosts.clearFault('master-3', 'disk-full');
  await expect(api['runs.resume']({ dir }, signal)).rejects.toThrow('restore.not-named');
  await api['runs.resume']({ dir, confirm: 'shop' }, signal);
  await vi.waitFor(async () => expect((await api['runs.list']({ dir }, signal))[0]?.outcome).toBe('success'), 60_000);
});

async function observe(site: Site) {
  const access = await site.open();
  return { workspace: access.workspace, observer: createAdoptedObserver(access.workspace, access, () => false) };
}

test('polling repeats a refused login only when asked to, and finds a host again after its reboot', async () => {
  const site = await adopted();
  site.hosts.injectFault('worker-1', 'wrong-password');
  const { observer } = await observe(site);
  const unreached = async () => (await observer.poll(signal)).hosts.flatMap(({ name, reached }) => (reached ? [] : [name]));
  expect(await unreached()).toEqual(['worker-1']);
  site.hosts.clearFault('worker-1', 'wrong-password');
  expect(await unreached()).toEqual(['worker-1']);
  observer.retryHosts(['worker-1']);
  expect(await unreached()).toEqual([]);

  site.hosts.onHost('master-2').cutPower();
  expect(await unreached()).toEqual(['master-2']);
  await site.hosts.onHost('master-2').start();
  observer.retryHosts(['master-2']);
  expect(await unreached()).toEqual([]);
  await observer.close();
});

test('polling does not bring back the record of a released cluster', async () => {
  const site = await adopted();
  const { workspace, observer } = await observe(site);
  await observer.poll(signal);
  await site.run({ operation: 'release' });
  await expect(observer.poll(signal)).rejects.toThrow('adopt.not-adopted');
  expect(await readAdopted(workspace)).toBeUndefined();
  await observer.close();
});
