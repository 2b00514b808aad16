import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import { z } from 'zod';
import { list, off, on } from '../lab.ts';
import { expectSuccess } from './deploy.ts';
import type { Kubectl } from './kubectl.ts';
import { verifyClusterExternally } from './verify-cluster.ts';

import { type ClusterInUse, lostWrites, startClusterUse } from './in-use/cluster-in-use.ts';
import { trackedProcesses, type ClusterState, stateChanges, readClusterState } from './in-use/cluster-state.ts';
import { onStandardCluster, type SharingScenario } from './shared-cluster.ts';
import { until } from './until.ts';

/** The orders in which the machines of a site get power again, with the delay before each in seconds. */
export interface BootOrder {
  readonly title: string;
  readonly starts: readonly (readonly [node: string, seconds: number])[];
}

const staggered = (nodes: readonly string[], seconds: number): BootOrder['starts'] =>
  nodes.map((node, i) => [node, i === 0 ? 0 : seconds] as const);

export const allBootOrders: readonly BootOrder[] = [
  { title: 'all at once', starts: staggered(['m1', 'm2', 'm3', 'w1'], 0) },
  { title: 'the last master first, the others 20 s apart', starts: staggered(['m3', 'm1', 'w1', 'm2'], 20) },
  {
    title: 'the worker first, the masters a minute later, 20 s apart',
    starts: [
      ['w1', 0],
      ['m1', 60],
      ['m2', 20],
      ['m3', 20],
    ],
  },
  {
    title: 'all but the first master, which comes two minutes later',
    starts: [
      ['m2', 0],
      ['m3', 0],
      ['w1', 0],
      ['m1', 120],
    ],
  },
  { title: 'the other way round, 30 s apart', starts: staggered(['w1', 'm3', 'm2', 'm1'], 30) },
];

/** The time limit until all nodes are Ready, in seconds after the last start. */
const timeoutSeconds = 300;

const withBootOrders = (bootOrders: readonly BootOrder[]) =>
  onStandardCluster('external', 'changed', async (stage, cluster) => {
    const inUse = await startClusterUse(stage, cluster);
    try {
      for (const order of bootOrders) await stage.check(order.title, () => checkPowerCycle(inUse, order));
    } finally {
      await inUse.close();
    }
    await verifyClusterExternally(stage, cluster);
  });

const part = (name: string, bootOrders: readonly BootOrder[]): SharingScenario => ({
  name: `power/${name}`,
  shows: `after a power cut the nodes become Ready without help, and no write is lost: ${bootOrders.map(({ title }) => title).join('; ')}`,
  minutes: 30,
  expectedSeconds: 420,
  ...withBootOrders(bootOrders),
});

/** A site recovers by itself after a power cut, whatever the order in which its machines start. */
export const power: readonly SharingScenario[] = [part('1-3', allBootOrders.slice(0, 3)), part('4-5', allBootOrders.slice(3))];

/**
 * Cuts the power of all running nodes, boots them in this order, and waits until the cluster has recovered by itself.
 * @param baseline the earlier cluster state, if the hosts are already off
 */
export async function checkPowerCycle(inUse: ClusterInUse, { starts }: BootOrder, baseline?: ClusterState): Promise<void> {
  const { stage, cluster, masters, kubectl } = inUse;
  const { lab, signal, say } = stage;
  const before = baseline ?? (await readClusterState(lab, masters));
  const running = (await list(lab)).filter((node) => node.running);
  await Promise.all(running.map(({ name }) => off(lab, name)));
  const started = new Map<string, number>();
  for (const [node, seconds] of starts) {
    await sleep(seconds * 1000, undefined, { signal });
    started.set(node, Date.now());
    // its boot may wait for other machines
    await on(lab, node, { wait: false, signal });
  }
  const last = performance.now();
  await until('all nodes are Ready again', timeoutSeconds, () => allReadySince(kubectl, started), signal);
  const ready = (performance.now() - last) / 1000;
  const verified = await expectSuccess(verifyWithTimeout(inUse, timeoutSeconds));
  assert.deepEqual(stateChanges(before, await readClusterState(lab, masters), trackedProcesses), []);
  assert.deepEqual(await lostWrites(inUse, masters), []);
  assert.equal(started.size, cluster.nodes.length);
  say(`        Ready ${ready.toFixed(0)} s after the last start, proven ${verified.seconds.toFixed(0)} s later`);
}

/** `barque verify`, killed after a time limit. */
async function verifyWithTimeout({ cluster }: ClusterInUse, seconds: number) {
  const barque = cluster.operator.startInWorkspace('verify');
  const timer = setTimeout(barque.kill, seconds * 1000);
  return await barque.ended.finally(() => clearTimeout(timer));
}

const nodes = z.object({
  items: z.array(
    z.object({
      metadata: z.object({ name: z.string() }),
      status: z.object({
        conditions: z.array(z.object({ type: z.string(), status: z.string(), lastHeartbeatTime: z.iso.datetime() })),
      }),
    }),
  ),
});

/** @throws naming the nodes whose kubelets have not reported Ready since their start: an earlier report may still be stored */
async function allReadySince(kubectl: Kubectl, started: ReadonlyMap<string, number>): Promise<true> {
  const { items } = nodes.parse(JSON.parse(await kubectl(['get', 'nodes', '-o', 'json'])));
  const notReady = [...started].filter(([name, since]) => {
    const node = items.find(({ metadata }) => metadata.name === name);
    const ready = node?.status.conditions.find(({ type, status }) => type === 'Ready' && status === 'True');
    return ready === undefined || Date.parse(ready.lastHeartbeatTime) < since;
  });
  assert.deepEqual(
    notReady.map(([name]) => name),
    [],
    'not Ready since their start',
  );
  return true;
}
