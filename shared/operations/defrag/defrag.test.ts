import { describe, expect, test } from 'vitest';
import { bare, memberOf } from '../../../test/fixtures/cluster.ts';
import { foundWith } from '../../../test/fixtures/found-cluster.ts';
import { specOf } from '../../../test/fixtures/site.ts';
import type { EtcdView } from '../../model/observed.ts';
import { barqueLayout } from '../../model/layout.ts';
import { planOf } from '../planner/plan.ts';
import { nameOf } from '../../plan/resources/name.ts';
import type { FoundCluster, Intent } from '../operation.ts';
import { defrag } from './defrag.ts';
import { planWith } from '../queries.fixture.ts';
import { etcdQuotaQuery } from '../../cluster/health/etcd-space.ts';

const spec = specOf();
const member = (host: string, change: Partial<EtcdView>) => ({
  [host]: { etcd: { ...memberOf(host, ['m1', 'm2', 'm3']), ...change } },
});

const intentOf = (cluster: FoundCluster, done: readonly string[] = []): Intent =>
  planWith(defrag, cluster, { operation: 'defrag', ordered: '20260131-093005' }, ({ host, argv }) =>
    argv.join() === etcdQuotaQuery(barqueLayout).join()
      ? { status: 0, output: 'etcd_server_quota_backend_bytes 2.147483648e+09\n' }
      : { status: done.includes(host) ? 0 : 1, output: '' },
  );
const stepsOf = (cluster: FoundCluster, done?: readonly string[]) => planOf(cluster, intentOf(cluster, done).steps).steps;
const resourcesOf = (id: string, cluster: FoundCluster, done?: readonly string[]) =>
  stepsOf(cluster, done).find((step) => step.id === id)?.resources ?? expect.unreachable();

describe('a defragmentation', () => {
  test('compacts first, takes one member after the other with the leader last, and disarms then', () => {
    const steps = stepsOf(foundWith(spec));
    expect(steps.filter(({ title }) => title === 'defragment').map(({ id, needs }) => [id, ...needs])).toEqual([
      ['defragment/m2', 'compact-etcd/m1'],
      ['defragment/m3', 'serve-again/m2'],
      ['defragment/m1', 'serve-again/m3'],
    ]);
    expect(steps.find(({ title }) => title === 'etcd-health')?.needs).toEqual(['disarm-etcd/m1']);
  });

  test('moves the address and the leadership away from a member before its turn', () => {
    expect(resourcesOf('defragment/m1', foundWith(spec)).map(nameOf)).toEqual([
      ...['proof api-servers-ready', 'proof stands-aside', 'proof etcd-quorum', 'proof follows'],
      ...['directory /var/lib/barque/defrag', 'command etcd-defrag', 'proof etcd-quorum'],
    ]);
  });

  test('that is resumed leaves a finished member alone, but lets it take the address again', () => {
    expect(resourcesOf('defragment/m2', foundWith(spec), ['m2'])).toEqual([]);
    expect(resourcesOf('serve-again/m2', foundWith(spec), ['m2'])[0]).toMatchObject({ kind: 'absent' });
  });

  test('has more time for a larger database, and compares with the smallest quota that a member has', () => {
    const limit = (dbSize: number) =>
      resourcesOf('defragment/m2', foundWith(spec, member('m2', { dbSize }))).find((one) => one.kind === 'command')
        ?.timeoutSeconds;
    expect([limit(5e6), limit(8e9)]).toEqual([121, 1720]);
    const [disarmed] = resourcesOf('disarm-etcd/m1', foundWith(spec, member('m2', { quota: 2 ** 33 })));
    expect(disarmed).toMatchObject({ proof: { quota: 2 ** 31 } });
  });

  const small = { mounts: [{ path: '/', type: 'ext4', sizeBytes: 1e11, freeBytes: 1e9 }] };
  test.each([
    ['a master is unreachable', foundWith(spec, { m2: { ...bare, reached: false } }), 'm2 etcd.member-away'],
    ['a member does not answer', foundWith(spec, { m3: { etcd: undefined } }), 'm3 etcd.member-away'],
    ['a disk lacks room', foundWith(spec, member('m2', { dbSize: 2e9, dbSizeInUse: 1e9 }), { m2: small }), 'm2 etcd.no-room'],
    ['the data is corrupt', foundWith(spec, member('m1', { alarms: ['CORRUPT'] })), 'etcd.corrupt'],
  ])('is refused if %s', (_, cluster, refusal) => {
    expect(intentOf(cluster).refused.map(({ host = '', code }) => `${host} ${code}`.trim())).toEqual([refusal]);
  });
});
