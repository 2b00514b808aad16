import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { z } from 'zod';
import { argvInLab, type LabNode, labSpec, list, off, on, onNode } from '../lab.ts';
import { describeExit, program } from './barque.ts';
import { changedSteps, prepareLab, expectSuccess } from './deploy.ts';
import { killPoints, runUntilKillPoint } from './killed.ts';
import { kubectlOutside } from './kubectl.ts';
import type { Operator } from './operator.ts';
import { type Cluster, verifyClusterExternally } from './verify-cluster.ts';
import type { Scenario, Stage } from './stage.ts';
import { createSentinelObject } from './in-use/cluster-in-use.ts';
import { trackedProcesses, stateChanges, readClusterState } from './in-use/cluster-state.ts';
import { until } from './until.ts';

const state = z.looseObject({
  kind: z.string(),
  founded: z.boolean().optional(),
  away: z.array(z.object({ host: z.string(), how: z.string() })).optional(),
});

/**
 * Tests every cluster state on real nodes, and what an apply does in it. `apply-guards` covers the state "locked out". In `status
 * --json`, `standing` means running, `silent` unresponsive, `founded` bootstrapped, and `away` lists unreachable hosts.
 */
export const clusterStates: Scenario = {
  name: 'cluster-states',
  shows:
    'status tells a half-deployed, running, degraded, unreachable and split cluster apart, and an apply damages none of them',
  minutes: 45,
  run: async (stage) => {
    const { lab, step, say } = stage;
    const cluster = await prepareLab(stage, { workers: 2, choose: (all) => all.filter(({ name }) => name !== 'w2') });
    const { operator, nodes } = cluster;
    const spec = labSpec(nodes, { kubernetes: cluster.version });
    for (let remaining = killPoints; remaining.length > 0;) {
      const point = await step('an apply is killed', () => runUntilKillPoint(cluster, 'apply', remaining));
      const { when, isBootstrapped } = point;
      remaining = remaining.filter((one) => one !== point);
      await step(
        `${when}: status reports the cluster as ${isBootstrapped ? 'incomplete and bootstrapped' : 'not bootstrapped'}`,
        async () => {
          const now = await readState(stage, operator);
          // hosts that were only prepared have nothing of a cluster yet
          assert.ok(
            isBootstrapped ? now.kind === 'begun' && now.founded : ['absent', 'begun'].includes(now.kind) && !now.founded,
            now.kind,
          );
        },
      );
      const network = { podSubnet: '10.200.0.0/16' };
      await step(`a different pod subnet is ${isBootstrapped ? 'refused' : 'accepted'}`, async () => {
        await operator.writeSpec({ ...spec, network });
        const planned = await operator.run('plan');
        assert.equal(planned.status, isBootstrapped ? 2 : 0, describeExit(planned));
        await operator.writeSpec(spec);
      });
    }
    await step('the next apply succeeds', () => expectSuccess(operator.run('apply')));
    await step('the cluster is complete', async () => assert.deepEqual(await readState(stage, operator), { kind: 'standing' }));

    const kubectl = await kubectlOutside(stage, operator, cluster.version);
    const baseline = await step('create a sentinel object', () => createSentinelObject(stage, cluster, kubectl));
    const checkUnchanged = async (masters: readonly string[], restarts = false) => {
      const before = new Map([...baseline].filter(([name]) => masters.includes(name)));
      assert.deepEqual(stateChanges(before, await readClusterState(lab, masters), restarts ? trackedProcesses : []), []);
    };
    const all = [...baseline.keys()];
    const waitUntilRunning = () =>
      until('standing', 240, async () => (await readStateKind(stage, operator)) === 'standing' || undefined, stage.signal);

    await checkDegraded(stage, cluster, checkUnchanged);
    await step('m3 is powered on: the cluster recovers by itself', async () => {
      await on(lab, 'm3', { wait: false, signal: stage.signal });
      await waitUntilRunning();
      await checkUnchanged(all, true);
    });
    await step('an apply updates only m3, and the next apply changes nothing', async () => {
      const ended = await expectSuccess(operator.run('apply'));
      // masters keep the spec, and the pod network is tested again, since there is one more node
      assert.deepEqual(changedSteps(ended), ['prepare/m3', 'hand-over/m3', 'pod-network/m1']);
      assert.deepEqual(changedSteps(await expectSuccess(operator.run('apply'))), []);
    });
    await step('two masters are off: quorum is lost, and an apply is refused', async () => {
      await Promise.all(['m2', 'm3'].map((name) => off(lab, name)));
      const isUnresponsive = async () => (await readStateKind(stage, operator)) === 'silent' || undefined;
      await until('silent', 60, isUnresponsive, stage.signal);
      await assertApplyRefused(operator, 'cluster.silent');
      await Promise.all(['m2', 'm3'].map((name) => on(lab, name, { wait: false, signal: stage.signal })));
      await waitUntilRunning();
      await checkUnchanged(all, true);
    });
    const allNodes = [...nodes, ...(await labNodes(stage, 'w2'))];
    // pods return after their nodes
    await step('barque verify', () => expectSuccess(operator.startInWorkspace('verify').ended));
    await verifyClusterExternally(stage, { ...cluster, nodes: allNodes });
    await step('m3 runs a separate etcd cluster: status reports a split, and an apply is refused', async () => {
      await startSeparateEtcd(stage, 'm3', nodes.find(({ name }) => name === 'm3')?.addresses[0] ?? '');
      const isSplit = async () => (await readStateKind(stage, operator)) === 'split' || undefined;
      await until('split', 60, isSplit, stage.signal);
      await assertApplyRefused(operator, 'cluster.split');
      say('        nothing was done to it');
      await checkUnchanged(['m1', 'm2'], true);
    });
  },
};

/** While a master has no power, a worker can join, and nothing is restarted on other nodes. */
async function checkDegraded(
  stage: Stage,
  { operator, nodes, version }: Cluster,
  checkUnchanged: (masters: readonly string[]) => Promise<void>,
): Promise<void> {
  const { lab, step, say } = stage;
  await step('m3 is off: status reports it as unreachable and the cluster as degraded, and an apply is refused', async () => {
    await off(lab, 'm3');
    assert.deepEqual(await readState(stage, operator), { kind: 'degraded', away: [{ host: 'm3', how: 'unreached' }] });
    const ended = await operator.run('apply');
    assert.deepEqual([ended.status, ended.problems.map(({ host }) => host)], [2, ['m3']], describeExit(ended));
  });
  await step('a worker joins while m3 is unreachable, and nothing restarts on other nodes', async () => {
    await operator.writeSpec(labSpec([...nodes, ...(await labNodes(stage, 'w2'))], { kubernetes: version }));
    const ended = await expectSuccess(operator.run('apply'));
    assert.ok(changedSteps(ended).includes('join/w2'), changedSteps(ended).join(', '));
    say(`        took ${ended.seconds.toFixed(1)} s`);
    await checkUnchanged(['m1', 'm2']);
  });
}

async function assertApplyRefused(operator: Operator, code: string): Promise<void> {
  const ended = await operator.run('apply');
  assert.equal(ended.status, 2, describeExit(ended));
  assert.ok(
    ended.problems.some((problem) => problem.code === code),
    describeExit(ended),
  );
}

/** Creates a new etcd by hand on a master, with an empty data directory. */
const startSeparateEtcd = ({ lab }: Stage, node: string, address: string): Promise<string> =>
  onNode(
    lab,
    node,
    [
      'set -e',
      'systemctl stop barque-etcd',
      'mv /var/lib/etcd/member /var/lib/etcd/member.before',
      `sed -i 's|^ETCD_INITIAL_CLUSTER=.*|ETCD_INITIAL_CLUSTER=${node}=https://${address}:2380|' /etc/etcd/etcd.env`,
      'touch /var/lib/barque/etcd-founding',
      'systemctl start barque-etcd',
    ].join('\n'),
  );

const labNodes = async ({ lab }: Stage, ...names: readonly string[]): Promise<LabNode[]> =>
  (await list(lab)).filter(({ name }) => names.includes(name));

/** The status of the cluster from `barque status`, which exits with 1 if anything is wrong. */
async function readState({ lab, signal }: Stage, operator: Operator): Promise<z.infer<typeof state>> {
  const args = ['status', '-w', operator.workspace, '--secrets', operator.secrets, '--yes', '--json'];
  const [command, ...argv] = argvInLab(lab, [process.execPath, program, ...args]);
  const child = spawn(command, argv, { stdio: ['ignore', 'pipe', 'inherit'], signal });
  let text = '';
  for await (const chunk of child.stdout.setEncoding('utf8')) text += String(chunk);
  const line = text.split('\n').find((one) => one.includes('"type":"status"'));
  assert.ok(line !== undefined, `no status:\n${text.slice(0, 2000)}`);
  return z.object({ state }).parse(JSON.parse(line)).state;
}

const readStateKind = async (stage: Stage, operator: Operator): Promise<string> => (await readState(stage, operator)).kind;
