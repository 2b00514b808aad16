import assert from 'node:assert/strict';
import { statusLine } from '../../../electron/cli/status-json.ts';
import { explain, type Problem } from '../../../shared/problems/problem.ts';
import { off, on, onNode } from '../lab.ts';
import { type BarqueOptions, describeExit } from './barque.ts';
import { expectSuccess } from './deploy.ts';
import { etcdctl } from './etcd.ts';
import { reinstall, waitForLogins } from './in-use/damage.ts';
import { getObjects, isReady, kubectlOutside } from './kubectl.ts';
import { type EtcdTopology, onStandardCluster, type SharingScenario } from './shared-cluster.ts';
import type { Stage } from './stage.ts';
import { until } from './until.ts';
import { type Cluster, verifyClusterExternally } from './verify-cluster.ts';
import { startWriter, type Writer } from './writer.ts';

const namespace = 'survivor';
/** The master that the cluster was bootstrapped on is among the lost. */
const [remaining, lost] = ['m2', ['m1', 'm3']];

const scenario = (etcd: EtcdTopology, more: string): SharingScenario => ({
  name: `survivor/${etcd}`,
  shows: `two of three masters are lost under a writing client${more}; the printed commands end with three healthy masters and every write that the survivor had`,
  minutes: 30,
  expectedSeconds: 480,
  ...onStandardCluster(etcd, 'changed', loseTwoMasters),
});

export const survivor: readonly SharingScenario[] = [
  scenario('external', ''),
  scenario('stacked', ', the third reboots, and the restore is killed once'),
];

const healthReport = statusLine.shape.health.unwrap();

const listAcknowledged = ({ writes }: Writer): string[] => writes.filter(({ ok }) => ok).map(({ name }) => name);

/** The arguments of the first command in a problem's remedies. */
function findPrintedCommand(problem: Problem | undefined): string[] {
  assert.ok(problem, 'Barque printed no advice');
  const [, command] = /`barque ([^`]+)`/.exec(explain(problem, 'en').remedies.join('\n')) ?? [];
  assert.ok(command, `${problem.code} names no command`);
  return command.split(' ');
}

async function loseTwoMasters(stage: Stage, cluster: Cluster): Promise<void> {
  const { lab, step, say, signal } = stage;
  const { operator, topology, version } = cluster;
  const isDisrupted = topology === 'stacked';
  const kubectl = await kubectlOutside(stage, operator, version);
  await step('with a quorum, a restore without a backup is refused', async () => {
    const ended = await operator.operate(['restore', '--confirm', 'lab']).ended;
    assert.deepEqual([ended.status, ended.problems.map(({ code }) => code)], [2, ['restore.has-quorum']], describeExit(ended));
  });
  await step('a backup that will be outdated', () => expectSuccess(operator.operate(['backup']).ended));
  await kubectl(['create', 'namespace', namespace]);

  const writer = startWriter(lab, operator.adminConf, namespace);
  let lostAt = 0;
  await step(`${lost.join(' and ')} are cut off for good while a client writes`, async () => {
    await until('100 writes', 120, () => Promise.resolve(listAcknowledged(writer).length >= 100 || undefined), signal);
    lostAt = performance.now();
    await Promise.all(lost.map((master) => off(lab, master)));
  }).finally(() => writer.stop());
  const had = await step(`${remaining} has writes that no backup has`, async () => {
    const prefix = `/registry/configmaps/${namespace}/`;
    const keys = await onNode(lab, remaining, etcdctl(topology, 'get', '--prefix', prefix, '--keys-only', '--consistency=s'));
    const names = keys.split('\n').flatMap((key) => (key.startsWith(`${prefix}new-`) ? [key.slice(prefix.length)] : []));
    assert.ok(names.length >= 50, `only ${names.length}`);
    return names;
  });
  if (isDisrupted)
    await step(`${remaining} loses its power, and boots without a quorum`, async () => {
      await off(lab, remaining);
      await on(lab, remaining, { wait: false, signal });
      await waitForLogins(stage, remaining);
    });

  const restore = await step('the first finding of barque status advises barque restore', async () => {
    const { health } = await operator.operate(['status']).ended;
    const [first] = healthReport.parse(health).findings;
    assert.deepEqual([first?.problem.code, first?.problem.params], ['health.quorum-lost', { lost, survivors: [remaining] }]);
    return findPrintedCommand(first?.problem);
  });
  const startRestore = (options?: BarqueOptions) => operator.operate([...restore, '--confirm', 'lab'], options);
  if (isDisrupted)
    await step('the restore is killed once the member has its new data', async () => {
      const barque = startRestore({
        onEvent: (event) => {
          if (event.type === 'step-finished' && event.step.startsWith('restore-etcd/')) barque.kill();
        },
      });
      const killed = await barque.ended;
      assert.equal(killed.status, null, `it was to be killed: ${describeExit(killed)}`);
    });
  const restored = await step(`barque ${restore.join(' ')}`, () => expectSuccess(startRestore().ended));
  const restoredAt = performance.now();
  const checkWrites = async () => {
    const listing = await kubectl(['-n', namespace, 'get', 'configmaps', '-o', 'name']);
    const stored = new Set(listing.split('\n').map((line) => line.replace('configmap/', '')));
    assert.deepEqual(
      had.filter((name) => !stored.has(name)),
      [],
    );
    return stored;
  };
  await step('the endpoint serves every write that the survivor had', checkWrites);

  const replace = findPrintedCommand(restored.problems.find(({ code }) => code === 'restore.replace-masters'));
  await step('new hosts are installed at the lost addresses', async () => {
    for (const master of lost) await reinstall(stage, master);
    // an installation takes longer than Kubernetes needs to notice the loss, except in the lab
    const areLost = async () =>
      (await getObjects(kubectl, 'nodes')).every((node) => !lost.includes(node.metadata.name) || !isReady(node)) || undefined;
    await until('the lost nodes are not Ready', 180, areLost, signal, 2000);
  });
  const replaced = await step(`barque ${replace.slice(0, 3).join(' ')}`, () =>
    // the operator adds the workspace itself
    expectSuccess(operator.operate(replace.filter((word) => word !== '-w' && word !== operator.workspace)).ended),
  );
  await verifyClusterExternally(stage, cluster);
  await step('barque status finds the cluster healthy, and able to lose a master', async () => {
    const ended = await operator.operate(['status']).ended;
    assert.equal(ended.status, 0, JSON.stringify(ended.health));
    assert.equal(healthReport.parse(ended.health).tolerates, 1);
  });
  const stored = await step('every write that the survivor had is still there', checkWrites);
  const acknowledged = listAcknowledged(writer);
  const missing = acknowledged.filter((name) => !stored.has(name));
  say(
    `        the survivor had ${had.length} writes, all kept; of ${acknowledged.length} acknowledged, ${missing.length} are missing`,
  );
  say(
    `        restored in ${restored.seconds.toFixed(0)} s, ${((restoredAt - lostAt) / 1000).toFixed(0)} s after the loss; ` +
      `both masters replaced in ${replaced.seconds.toFixed(0)} s`,
  );
}
