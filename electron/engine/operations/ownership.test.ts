import { afterEach, describe, expect, it } from 'vitest';
import { layout } from '../../../shared/model/layout.ts';
import type { Problem } from '../../../shared/problems/problem.ts';
import { type Practice, practise } from '../simulator/practise.fixture.ts';
import { savedCluster } from '../simulator/saved-cluster.fixture.ts';
import { refusalOf } from '../simulator/two-operators.fixture.ts';
import type { Deployment } from './deployment.ts';

let practice: Practice;
afterEach(() => practice.close());

const plant = (host: string, paths: readonly string[]) => paths.forEach((path) => practice.harm(host).writeFile(path, 'theirs'));
const lost = (host: string, paths: readonly string[]) => paths.filter((path) => practice.harm(host).readFile(path) !== 'theirs');
const telling = (told: Problem[]) => ({
  decided: ({ warnings }: Deployment) => void told.push(...warnings.map(({ problem }) => problem)),
});

describe("a host without this cluster's mark", () => {
  it('is not cleaned if it has files of another cluster, and nothing advises that', async () => {
    ({ practice } = await savedCluster(1, 2, { spare: ['worker-2'] }));
    plant('worker-2', ['/etc/kubernetes/pki/ca.key', '/var/lib/etcd/member/wal']);
    const before = practice.harm('worker-2').disks();
    expect(await refusalOf(practice.deploy())).toEqual(['check.leftovers']);
    expect(await refusalOf(practice.operate({ operation: 'reset', nodes: ['worker-2'] }))).toEqual(['reset.not-ours']);
    expect(practice.harm('worker-2').disks()).toEqual(before);
  });

  it('is left as it is by a reset, whatever it has', async () => {
    ({ practice } = await savedCluster(1, 1));
    await practice.harm('worker-1').reinstall();
    plant('worker-1', ['/var/lib/kubelet/config.yaml', '/etc/kubernetes/manifests/etcd.yaml']);
    const before = practice.harm('worker-1').disks();
    expect(await practice.operate({ operation: 'reset', cluster: 'practice' })).toMatchObject({ outcome: 'success' });
    expect(practice.harm('worker-1').disks()).toEqual(before);
  });
});

describe("a site's files", () => {
  it('stay in directories that the spec has chosen, also if they have the names of the kubelet’s', async () => {
    practice = await practise(1, 1, 1000, 'memory');
    const spec = { ...practice.spec, storage: { kubelet: '/data', logs: '/srv/logs' } };
    plant('worker-1', [
      '/data/docker-compose.yaml',
      '/data/checkpoints/1',
      '/data/plugins/x',
      '/data/app_state',
      '/data/device-plugins/y',
    ]);
    const before = practice.harm('worker-1').disks();
    expect((await practice.deploy({ spec })).result.problems).toEqual([]);
    const later = ['/srv/logs/app_2026_01.log', '/data/later.yaml'];
    plant('worker-1', later);
    expect(await practice.operate({ operation: 'leave', nodes: ['worker-1'] }, { spec })).toMatchObject({ outcome: 'success' });
    expect(lost('worker-1', later)).toEqual([]);
    expect(practice.harm('worker-1').disks()).toEqual(expect.arrayContaining(before));
    expect(practice.harm('worker-1').disks().join('\n')).not.toMatch(/barque|kubelet\.conf/);
  });

  it('prevent a deployment if the kubelet would delete them', async () => {
    practice = await practise(1, 0, 1000, 'memory');
    plant('master-1', ['/srv/logs/app.log']);
    const spec = { ...practice.spec, storage: { logs: '/srv/logs' } };
    expect(await refusalOf(practice.deploy({ spec }))).toEqual(['check.directory-in-use']);
  });

  it('stay below the default paths, and what goes is listed before', async () => {
    ({ practice } = await savedCluster(1, 1));
    const theirs = [
      ...['/var/lib/etcd/default/member/wal', '/etc/etcd/pki/site.crt', '/etc/kubernetes/encryption.yaml'],
      ...['/etc/kubernetes/pki/site.key', '/opt/barque/prod.barque/vault.json', '/etc/barque/notes'],
    ];
    const ofWorker = [...theirs, '/var/lib/etcd/member/wal', '/etc/etcd/pki/ca.crt'];
    plant('master-1', theirs);
    plant('worker-1', ofWorker);
    const told: Problem[] = [];
    await practice.operate({ operation: 'leave', nodes: ['worker-1'] }, telling(told));
    await practice.operate({ operation: 'reset', cluster: 'practice' }, telling(told));
    expect([lost('master-1', theirs), lost('worker-1', ofWorker)]).toEqual([[], []]);
    const listed = (host: string) => JSON.stringify(told.find((one) => one.code === 'clean.deletes' && one.host === host));
    expect(listed('worker-1')).toContain('/etc/kubernetes/kubelet.conf');
    expect(listed('worker-1')).not.toMatch(/etcd|site/);
    expect(listed('master-1')).toContain('/var/lib/etcd/member');
  });
});

it('strict hardening, a registry and the timers leave nothing behind', async () => {
  const saved = await savedCluster(1, 0);
  practice = saved.practice;
  const certificates = { ...saved.spec.certificates, autoRenew: true };
  const more = {
    hardening: 'strict',
    registry: { kind: 'cluster', port: 5000 },
    backup: { interval: '1h', retention: 3 },
    certificates,
  } as const;
  const spec = { ...saved.spec, ...more };
  expect((await practice.deploy({ spec })).result.problems).toEqual([]);
  await practice.operate({ operation: 'reset', cluster: 'practice' }, { spec });
  expect(practice.harm('master-1').disks()).toEqual(saved.before.get('master-1'));
});

it('scheduled backups outlive their cluster, where the next one does not count them', async () => {
  ({ practice } = await savedCluster(1, 0));
  plant('master-1', [`${layout.backups}/20260131-000000.db`]);
  const told: Problem[] = [];
  await practice.operate({ operation: 'reset', cluster: 'practice' }, telling(told));
  const path = String(told.find(({ code }) => code === 'clean.keeps-backups')?.params['path']);
  expect(lost('master-1', [`${path}/20260131-000000.db`])).toEqual([]);
  expect((await practice.run('master-1', 'test', '-d', layout.state)).status).toBe(1);
});
