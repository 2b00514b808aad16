import { expect, test } from 'vitest';
import { startSite } from '../../api/adopt.fixture.ts';
import { etcdDatabase, nospaceAlarm, stoppedFile } from '../../simulator/foreign/install.ts';

const { signal } = new AbortController();
const masters = ['master-1', 'master-2', 'master-3'];

test('an adopted cluster without a quorum is told how to keep its survivor’s data', async () => {
  const site = await startSite(10);
  await site.adopt();
  const restore = await site.backUp();
  for (const host of ['master-2', 'master-3']) site.hosts.onHost(host).cutPower();
  await expect(site.run(restore)).rejects.toThrow('restore.adopted-survivor-newer');
  const order = { operation: 'restore', requestedAt: '20300101-000000', cluster: 'shop' } as const;
  const preview = async () => {
    for await (const item of site.api['operations.preview']({ dir: site.dir, order }, signal)) expect(item.type).not.toBe('plan');
  };
  await expect(preview()).rejects.toThrow('restore.adopted-needs-backup');
});

test('the NOSPACE alarm of a restored snapshot is cleared before the API servers are awaited', async () => {
  const site = await startSite(10);
  await site.adopt();
  const data = (await site.text('master-1', etcdDatabase)) ?? '';
  for (const host of masters) await site.write(host, etcdDatabase, data + nospaceAlarm);
  const stages = await site.run(await site.backUp());
  expect(stages.map((stage) => stage.split(' ')[0])).toEqual([
    ...['prepare-restore', 'stop-control-plane', 'swap-data', 'start-control-plane'],
    ...['disarm-etcd', 'await-ready', 'restart-kubelet'],
  ]);
  expect(await site.text('master-3', etcdDatabase)).toBe(data);
  expect((await site.assess()).works).toBe('yes');
});

test('a snapshot of a newer minor version of etcd is refused', async () => {
  const site = await startSite(10);
  await site.adopt();
  const restore = await site.backUp();
  const manifest = '/etc/kubernetes/manifests/etcd.yaml';
  for (const host of masters) {
    await site.write(host, manifest, ((await site.text(host, manifest)) ?? '').replace('etcd:3.5', 'etcd:3.4'));
    await site.write(host, stoppedFile('etcd'), '');
  }
  await expect(site.plan(restore)).rejects.toThrow('restore.newer-version');
});
