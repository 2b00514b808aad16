import assert from 'node:assert/strict';
import { cp } from 'node:fs/promises';
import { join } from 'node:path';
import { type LabNode, labSpec as labSpecOf, list, onNode } from '../lab.ts';
import { type BarqueResult, describeExit } from './barque.ts';
import { checkReapplyIsNoOp, changedSteps, prepareLab, expectSuccess } from './deploy.ts';
import type { Operator } from './operator.ts';
import { verifyClusterExternally } from './verify-cluster.ts';
import type { Scenario, Stage } from './stage.ts';
import { whileWriting } from './while-writing.ts';

/** The classic names of etcd's files. */
const etcd = 'classic';
const labSpec = (nodes: readonly LabNode[]) => labSpecOf(nodes, { etcd });

/** Adds two workers to an existing cluster. Changes that are impossible, or that belong to another workspace, are refused. */
export const addWorkers: Scenario = {
  name: 'add-workers',
  shows: 'two workers are added at once, with `etcd.files: classic`; a changed podSubnet and a concurrent apply are refused',
  minutes: 25,
  run: async (stage) => {
    const { lab, step } = stage;
    const cluster = await prepareLab(stage, {
      bare: true,
      workers: 2,
      etcd,
      choose: (all) => all.filter((node) => node.role === 'master'),
    });
    const { operator } = cluster;
    await step('apply: 3 masters, while concurrent applies are refused', async () => {
      const copy = join(await stage.directory(), 'lab.barque');
      const concurrent: { others?: Promise<void> } = {};
      const first = operator.start('apply', {
        onEvent: (event) => {
          if (event.type !== 'step-started') return;
          concurrent.others ??= assertConcurrentAppliesRefused(stage, operator, copy);
          // awaited below, so an early rejection needs a handler
          concurrent.others.catch(() => undefined);
        },
      });
      await expectSuccess(first.ended);
      assert.ok(concurrent.others, 'no step was started');
      await concurrent.others;
    });
    await step("etcd's files have their classic names, and there are no others", async () => {
      for (const { name, addresses } of cluster.nodes.filter((node) => node.role === 'master')) {
        const pem = ['ca', 'client-key', 'client', 'peer-key', 'peer', 'server-key', 'server'].map((stem) => `${stem}.pem`);
        const found = await onNode(lab, name, 'ls /etc/kubernetes/pki/etcd; ls /etc/etcd 2>/dev/null; sed -n 1,2p /etc/etcd.env');
        assert.deepEqual(found.trim().split('\n'), [...pem, `PEER_NAME=${name}`, `PRIVATE_IP=${addresses[0] ?? ''}`]);
      }
    });
    const all: readonly LabNode[] = await list(lab);
    await step('another podSubnet is refused', async () => {
      await operator.writeSpec({ ...labSpec(cluster.nodes), network: { podSubnet: '10.200.0.0/16' } });
      const ended = await operator.run('apply');
      assert.equal(ended.status, 2, describeExit(ended));
      assert.ok(
        ended.problems.some((p) => p.code === 'spec.cannot-change' && p.params['path'] === 'network.podSubnet'),
        describeExit(ended),
      );
    });
    const before = await readServiceStartTimes(stage, cluster.nodes);
    await operator.writeSpec(labSpec(all));
    const ended = await whileWriting(stage, cluster, 'two workers join', () => expectSuccess(operator.run('apply')));
    await step('no step was repeated on the existing nodes', () => {
      const changed = changedSteps(ended).filter((id) => /^(init|join|etcd|images|certificates)\//.test(id));
      const joined = changed.filter((id) => id.startsWith('join/'));
      assert.deepEqual([joined.sort(), changed.filter((id) => !/\/w\d$/.test(id))], [['join/w1', 'join/w2'], []]);
      return Promise.resolve();
    });
    await step('nothing was restarted on the existing nodes', async () => {
      assert.deepEqual(await readServiceStartTimes(stage, cluster.nodes), before);
    });
    await verifyClusterExternally(stage, { ...cluster, nodes: all });
    await checkReapplyIsNoOp(stage, operator);
  },
};

/** Tests conflicts while an apply is running: the same workspace, a copy of it, and another workspace, all for the same nodes. */
async function assertConcurrentAppliesRefused(stage: Stage, operator: Operator, copy: string): Promise<void> {
  await cp(operator.workspace, copy, { recursive: true, filter: (path) => !path.endsWith('lease.json') });
  const otherWorkspace = join(await stage.directory(), 'lab.barque');
  const attempts = {
    'the same workspace': [operator, ['workspace.held']],
    'a copy of the workspace': [operator.with({ workspace: copy }), ['node.held']],
    // either code is valid: another run holds the node, or it has already created a cluster there
    'a workspace of its own': [operator.with({ workspace: otherWorkspace }), ['node.held', 'check.other-cluster']],
  } as const;
  for (const [what, [otherOperator, codes]] of Object.entries(attempts)) {
    const ended: BarqueResult = await otherOperator.run('apply');
    assert.equal(ended.status, 2, `${what}: ${describeExit(ended)}`);
    const found = ended.problems.find((p) => codes.some((code) => code === p.code));
    assert.ok(found, `${what}: ${describeExit(ended)}`);
    stage.say(`        ${what}: refused by ${found.host ?? 'this machine'}, ${found.code}`);
  }
}

/** When the services of each node were last started. */
async function readServiceStartTimes({ lab }: Stage, nodes: readonly LabNode[]): Promise<string[]> {
  const units = ['barque-containerd', 'kubelet', 'barque-etcd'].join(' ');
  const command = `systemctl show --property=Id,ActiveEnterTimestampMonotonic ${units}`;
  return await Promise.all(nodes.map(async ({ name }) => `${name}\n${await onNode(lab, name, command)}`));
}
