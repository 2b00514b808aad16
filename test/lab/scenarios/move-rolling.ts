import assert from 'node:assert/strict';
import { cp, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { dump } from 'js-yaml';
import { parseSpecOrThrow } from '../../../electron/engine/workspace/spec-text.ts';
import { updateSystemAddresses } from '../../../shared/plan/steps/node-lifecycle.ts';
import { inLab, labSpec, list, networks, readdress, removeAddress, vipAddress } from '../lab.ts';
import { type BarqueResult, describeExit, program } from './barque.ts';
import { deploy, expectSuccess } from './deploy.ts';
import { checkHealthy, readHealth, waitForHealthyStatus } from './health/status.ts';
import { kubectlOutside } from './kubectl.ts';
import { checkNothingToApply, deploySiteWorkloads, runKilledInEachStep } from './move-checks.ts';
import { newestBackup, type Operator } from './operator.ts';
import type { Scenario, Stage } from './stage.ts';
import { until } from './until.ts';
import { type Cluster, verifyClusterExternally } from './verify-cluster.ts';
import { whileWriting } from './while-writing.ts';

const address = (host: number): string => `${networks[0]}.${host}`;
const newVip = address(6);

const run = (stage: Stage, { operator }: Cluster, ...args: readonly string[]): Promise<BarqueResult> =>
  stage.step(`barque ${args.join(' ').replace(operator.directory, '.')}`, () => expectSuccess(operator.operate(args).ended));

/** Gives a node a new address, and returns the path of a list with it. */
async function giveAddress(
  { lab }: Stage,
  { operator }: Cluster,
  name: string,
  host: number,
  keepsOld: boolean,
): Promise<string> {
  await readdress(lab, name, address(host), { keepsOld });
  const path = join(operator.directory, 'addresses.txt');
  await writeFile(path, `${name} ${address(host)}\n`);
  return path;
}

/** The VIP, a master that loses its address at once, and a worker that has both addresses for a while. */
export async function moveRolling(stage: Stage, cluster: Cluster): Promise<void> {
  const { lab, check } = stage;
  const { site, checkSameCluster } = await deploySiteWorkloads(stage, cluster);
  await whileWriting(stage, cluster, 'both VIPs', () => run(stage, cluster, 'move', '--vip', newVip, '--keep-old-endpoint'));
  await whileWriting(stage, cluster, 'the old VIP is removed', () => run(stage, cluster, 'move'));
  await check('the old VIP is gone', async () => {
    await assert.rejects(
      site.kubectl(`--server=https://${vipAddress(1)}:6443`, '--request-timeout=3s', 'get', '--raw', '/readyz'),
    );
  });
  await whileWriting(stage, cluster, 'a master', async () =>
    run(stage, cluster, 'move', await giveAddress(stage, cluster, 'm2', 112, false)),
  );
  await whileWriting(stage, cluster, 'a worker', async () =>
    run(stage, cluster, 'move', await giveAddress(stage, cluster, 'w1', 121, true)),
  );
  await removeAddress(lab, 'w1', address(21));
  await checkSameCluster();
  await check('status is healthy', async () => {
    await waitForHealthyStatus(stage, cluster.operator, 90);
  });
  await checkNothingToApply(stage, cluster);
  await run(stage, cluster, 'verify');
}

/** The first master has both addresses until its move has succeeded. */
export async function moveMasterKilled(stage: Stage, cluster: Cluster): Promise<void> {
  const { lab, check } = stage;
  const addresses = await giveAddress(stage, cluster, 'm1', 111, true);
  await whileWriting(stage, cluster, 'a master', () => runKilledInEachStep(stage, cluster, ['move', addresses, '--skip-backup']));
  await check('status says that the move is not finished', async () => {
    const { findings } = await readHealth(stage, cluster.operator);
    assert.ok(findings.some(({ problem }) => problem.code === 'health.move-unfinished'));
  });
  await removeAddress(lab, 'm1', address(11));
  await run(stage, cluster, 'move');
  await checkHealthy(stage, cluster, 'after the move', 90);
  await checkNothingToApply(stage, cluster);
  await verifyClusterExternally(stage, { ...cluster, nodes: await list(lab) });
}

/** Another kind of endpoint: from none to a VIP, and back. */
export const moveEndpoint: Scenario = {
  name: 'move-endpoint',
  shows:
    'one master without a VIP gets one, restores an earlier backup, grows to three masters, and changes to node-local load balancers again',
  minutes: 30,
  expectedSeconds: 600,
  run: async (stage) => {
    const single = await deploy(stage, {
      ...{ endpoint: { kind: 'node-local' }, etcd: 'stacked' },
      choose: (nodes) => nodes.filter(({ name }) => ['m1', 'w1'].includes(name)),
    });
    const { operator } = single;
    await run(stage, single, 'backup');
    const backup = await newestBackup(operator);
    await runKilledInEachStep(stage, single, ['move', '--endpoint', 'keepalived', '--vip', vipAddress(1)]);
    await run(stage, single, 'restore', backup, '--confirm', 'lab');

    const cluster: Cluster = { ...single, nodes: await list(stage.lab), vipHolderCount: 1 };
    const { endpoint } = parseSpecOrThrow(await readFile(join(operator.workspace, 'cluster.yaml'), 'utf8'));
    await writeFile(
      operator.specFile,
      dump({ ...labSpec(cluster.nodes, { etcd: 'stacked', kubernetes: cluster.version }), endpoint }),
    );
    await stage.step('apply: two more masters', () => expectSuccess(operator.run('apply')));
    await checkHealthy(stage, cluster, 'with three masters', 60);
    await verifyClusterExternally(stage, cluster);

    await run(stage, cluster, 'move', '--endpoint', 'node-local');
    await checkHealthy(stage, cluster, 'without the VIP', 60);
    await checkNothingToApply(stage, cluster);
    await verifyClusterExternally(stage, { ...cluster, vipHolderCount: 0 });
  },
};

/** The VIP changes and changes back. While either move is unfinished, no copy of the workspace may change the CAs. */
export async function moveRefusesCaChanges(stage: Stage, cluster: Cluster): Promise<void> {
  const { lab, step, check, signal } = stage;
  const { operator: first, version } = cluster;
  const second = first.with({ workspace: join(first.directory, 'copy.barque') });
  await cp(first.workspace, second.workspace, { recursive: true });
  const sync = ({ workspace, secrets }: Operator) =>
    step('barque workspace sync', () =>
      inLab(lab, [process.execPath, program, 'workspace', 'sync', '-w', workspace, '--secrets', secrets], { signal }),
    );
  const checkRefused = (operator: Operator, when: string) =>
    step(`rotate-ca and extend-ca are refused ${when}`, async () => {
      for (const command of ['rotate-ca', 'extend-ca']) {
        const ended = await operator.operate(['certs', command]).ended;
        const codes = [...new Set(ended.problems.map(({ code }) => code))];
        assert.deepEqual([ended.status, codes], [2, ['health.move-unfinished']], describeExit(ended));
      }
    });
  const written: string[] = [];
  const write = (operator: Operator, name: string) =>
    step(`a ConfigMap ${name} is written`, async () => {
      const kubectl = await kubectlOutside(stage, operator, version);
      const input = JSON.stringify({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name } });
      written.push(await until('the API', 60, () => kubectl(['apply', '-f', '-', '-o', 'name'], { input }), signal));
    });

  await write(first, 'before-move');
  await step('barque move --vip is killed once the system pods have the new VIP', async () => {
    const barque = first.operate(['move', '--vip', newVip], {
      onEvent: (event) => {
        if (event.type === 'step-finished' && event.step.startsWith(`${updateSystemAddresses.title}/`)) barque.kill();
      },
    });
    const killed = await barque.ended;
    assert.equal(killed.status, null, `it was to be killed: ${describeExit(killed)}`);
  });
  await write(first, 'during-move');
  await checkRefused(first, 'in the workspace that began the move');
  await sync(second);
  await checkRefused(second, 'in another copy');
  const fromCopy: Cluster = { ...cluster, operator: second };
  await run(stage, fromCopy, 'move');
  await write(second, 'after-move');

  await run(stage, fromCopy, 'move', '--vip', vipAddress(1), '--keep-old-endpoint');
  await write(second, 'with-both-vips');
  await checkRefused(second, 'while the old VIP is kept');
  await whileWriting(stage, fromCopy, 'the old VIP is removed', () => run(stage, fromCopy, 'move'));
  await sync(first);
  await check('every ConfigMap is there', async () => {
    const kubectl = await kubectlOutside(stage, first, version);
    await kubectl(['get', ...written.map((line) => line.trim())]);
  });
  await checkHealthy(stage, cluster, 'after both moves', 90);
  await checkNothingToApply(stage, cluster);
  await verifyClusterExternally(stage, cluster);
}
