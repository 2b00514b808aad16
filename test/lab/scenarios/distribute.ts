import assert from 'node:assert/strict';
import { inLab, labSpec, off, on, onNode, shapeOperator } from '../lab.ts';
import { prepareLab, expectSuccess } from './deploy.ts';
import { type Cluster, verifyClusterExternally } from './verify-cluster.ts';
import type { Scenario, Stage } from './stage.ts';
import { until } from './until.ts';

/** A link so slow that the transfer of the missing blobs takes most of a minute. */
const slowLink = { rate: '40mbit' };
const [victim, lastInChain] = ['m2', 'w1'];

/** Prints files that the distribution may have left on a node. */
const leftovers =
  'ls -d /run/barque-relay.* /run/barque/relay.* 2>/dev/null; grep -h barque-relay /root/.ssh/authorized_keys /home/*/.ssh/authorized_keys 2>/dev/null';
const store = 'ls -d /var/lib/barque/blobs /opt/barque/blobs 2>/dev/null';

/** Distributes from node to node, while the program is killed and a node loses power. */
export const distribute: Scenario = {
  name: 'distribute',
  shows:
    'files are relayed from node to node while Barque is killed and a node loses power: the cluster is deployed, and no relay key is left',
  minutes: 20,
  run: async (stage) => {
    const { step, check, say, lab } = stage;
    const cluster = await prepareLab(stage);
    const { operator, nodes } = cluster;
    await operator.writeSpec({ ...labSpec(nodes), distribution: 'chain' });
    await shapeOperator(lab, slowLink);
    await step('apply is killed while blobs arrive', async () => {
      const barque = operator.start('apply');
      await waitForTransfer(stage, 10_000_000);
      assert.notEqual(await runOnAllNodes(stage, cluster, leftovers), '', 'the nodes should trust each other now');
      barque.kill();
      await barque.ended;
    });
    await check('the relay keys are removed after the kill', () => waitForNoOutput(stage, cluster, leftovers));
    await step(`resume: ${victim} loses its power while blobs arrive, is bypassed, and comes back`, async () => {
      const before = await sentBytes(stage);
      const barque = operator.startInWorkspace('resume');
      await waitForTransfer(stage, 10_000_000);
      await off(lab, victim);
      await waitForTransfer(stage, 20_000_000);
      await on(lab, victim, { signal: stage.signal });
      const ended = await barque.ended;
      say(`        the operator has sent ${((await sentBytes(stage)) - before) / 1e6} MB; it ended with ${String(ended.status)}`);
      await shapeOperator(lab, undefined);
      if (ended.status !== 0) await expectSuccess(operator.startInWorkspace('resume').ended);
    });
    await check('nothing is left on the nodes: no relay key, no authorized_keys entry, no blob store', () =>
      waitForNoOutput(stage, cluster, `${leftovers}; ${store}`),
    );
    await verifyClusterExternally(stage, cluster);
  },
};

/**
 * Waits until the last host of the chain has received this many more bytes. They are counted at its NIC, because it also unpacks
 * them.
 */
async function waitForTransfer(stage: Stage, bytes: number): Promise<void> {
  const receivedBytes = async () =>
    Number(await onNode(stage.lab, lastInChain, "sed -n 's/^ *eth0: *\\([0-9]*\\).*/\\1/p' /proc/net/dev"));
  const before = await receivedBytes();
  await until(
    `${lastInChain} receives more data`,
    120,
    async () => (await receivedBytes()) > before + bytes || undefined,
    stage.signal,
  );
}

const runOnAllNodes = async ({ lab }: Stage, { nodes }: Cluster, command: string): Promise<string> =>
  (await Promise.all(nodes.map(async ({ name }) => (await onNode(lab, name, `{ ${command}; } || :`)).trim()))).join('\n').trim();

async function waitForNoOutput(stage: Stage, cluster: Cluster, command: string): Promise<void> {
  const isEmpty = async () => {
    assert.equal(await runOnAllNodes(stage, cluster, command), '');
    return true;
  };
  await until('nothing is left', 20, isEmpty, stage.signal);
}

const sentBytes = async ({ lab }: Stage): Promise<number> =>
  Number(
    /"tx":\{"bytes":(\d+)/.exec((await inLab(lab, ['ip', '-s', '-j', 'link', 'show', 'br0'])).replaceAll(/\s/g, ''))?.[1] ?? 0,
  );
