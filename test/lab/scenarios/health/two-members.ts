import assert from 'node:assert/strict';
import { layout } from '../../../../shared/model/layout.ts';
import { onNode } from '../../lab.ts';
import { expectSuccess } from '../deploy.ts';
import { etcdctl } from '../etcd.ts';
import { kubectlOutside } from '../kubectl.ts';
import type { Stage } from '../stage.ts';
import { until } from '../until.ts';
import type { Cluster } from '../verify-cluster.ts';
import { checkHealthy, formatFinding, readHealth } from './status.ts';

const [stop, start] = [`systemctl stop ${layout.etcdUnit}`, `systemctl start ${layout.etcdUnit}`];
const force = `systemctl set-environment ETCD_FORCE_NEW_CLUSTER=true && ${start}`;
const stopForced = `${stop} && systemctl unset-environment ETCD_FORCE_NEW_CLUSTER`;

/** m1 is forced into a new external etcd cluster while the others are stopped. One repair must make both of them members again. */
export async function rejoinTwoMembers(stage: Stage, cluster: Cluster): Promise<void> {
  const { lab, step, check, signal } = stage;
  const { operator, topology } = cluster;
  const kubectl = await kubectlOutside(stage, operator, cluster.version);
  const eventually = (what: string, host: string, command: string) =>
    until(what, 120, async () => (await onNode(lab, host, command), true), signal, 1000);
  const stopWith = async (command: string, host: string) => {
    await onNode(lab, host, command);
    await eventually(`etcd has stopped on ${host}`, host, '! pgrep -x etcd');
  };
  const hasMembers = (count: number) => `[ "$(${etcdctl(topology, 'member', 'list')} | grep -c 'started.*false$')" = ${count} ]`;
  const put = etcdctl(topology, 'put', '/lab/alone', 'written');

  await kubectl(['create', 'namespace', 'two-members']);
  await step('etcd is stopped, and m1 goes on alone with --force-new-cluster', async () => {
    await Promise.all(['m1', 'm2', 'm3'].map((host) => stopWith(stop, host)));
    await onNode(lab, 'm1', force);
    await eventually('m1 is the only member', 'm1', hasMembers(1));
    await stopWith(stopForced, 'm1');
    await onNode(lab, 'm1', start);
    await eventually('m1 takes a write', 'm1', put);
    await until('the API', 360, () => kubectl(['get', 'namespace', 'two-members']), signal, 2000);
  });
  await step('m2 and m3 start with their old data, and status advises a repair of both', async () => {
    for (const host of ['m2', 'm3']) await onNode(lab, host, start);
    const isAdvised = async () => {
      const { findings } = await readHealth(stage, operator);
      const damaged = findings.filter(({ problem, repair }) => problem.code === 'health.etcd-member-damaged' && repair);
      assert.deepEqual(
        damaged.map(({ problem }) => problem.host).toSorted(),
        ['m2', 'm3'],
        findings.map(formatFinding).join('\n'),
      );
      return true;
    };
    await until('both members are reported', 120, isAdvised, signal);
  });
  await step('barque repair', () => expectSuccess(operator.operate(['repair']).ended));
  await check('each of three members has the writes from before and from m1 alone', async () => {
    for (const host of ['m1', 'm2', 'm3']) {
      await onNode(lab, host, hasMembers(3));
      for (const key of ['/lab/alone', '/registry/namespaces/two-members'])
        assert.equal((await onNode(lab, host, etcdctl(topology, 'get', key, '--keys-only', '--consistency=s'))).trim(), key);
    }
  });
  await checkHealthy(stage, cluster, 'after the repair', 120);
}
