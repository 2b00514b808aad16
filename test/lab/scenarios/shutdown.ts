import assert from 'node:assert/strict';
import { dump } from 'js-yaml';
import { down, list, on, onNode } from '../lab.ts';
import { changedSteps, deploy, succeeded } from './deploy.ts';
import { getObjects, isReady } from './kubectl.ts';
import { comesBack, type Order, orders } from './power.ts';
import { proveFromOutside } from './proofs.ts';
import type { Scenario, Stage } from './stage.ts';
import { type ClusterInUse, startUsing } from './in-use/cluster-in-use.ts';
import { everyProcess, stateChanges, readClusterState } from './in-use/cluster-state.ts';
import { lostWrites } from './in-use/lost-writes.ts';
import { until } from './until.ts';

const part = (name: string, etcd: 'external' | 'stacked', hasStart: boolean, some: readonly Order[]): Scenario => ({
  name: `shutdown/${name}`,
  shows: `${etcd} etcd: ${[...(hasStart ? ['barque start'] : []), ...some.map(({ title }) => title)].join('; ')}`,
  minutes: 35,
  expectedSeconds: 130 + (hasStart ? 230 : 0) + 230 * some.length,
  run: (stage) => play(stage, etcd, hasStart, some),
});

/** A cluster in use is shut down, and started by Barque or by switching its machines on. */
export const shutdown: Scenario = {
  name: 'shutdown',
  shows:
    'a cluster is shut down, and started by `barque start` or by power-on in five orders, with either etcd topology: pods terminate gracefully and keep their data, and no write is lost',
  minutes: 90,
  parts: [
    part('external', 'external', true, orders.slice(0, 1)),
    part('power-on', 'external', false, orders.slice(1, 3)),
    part('stacked', 'stacked', true, orders.slice(3)),
  ],
  run: async (stage) => {
    await play(stage, 'external', true, orders.slice(0, 3));
    await down(stage.lab);
    await play(stage, 'stacked', true, orders.slice(3));
  },
};

/** @param some the orders in which the machines are then started without Barque */
async function play(stage: Stage, etcd: 'external' | 'stacked', hasStart: boolean, some: readonly Order[]): Promise<void> {
  const { lab, step, check } = stage;
  const inUse = await startUsing(stage, await deploy(stage, { etcd, as: 'root' }));
  const { cluster, masters } = inUse;
  try {
    if (hasStart) await shutDownAndStart(inUse);
    for (const order of some) {
      const baseline = await readClusterState(lab, masters);
      await step('barque shutdown --power-off', () => shutDown(inUse, '--power-off'));
      await check(`without barque start, ${order.title}`, () => comesBack(inUse, order, baseline));
    }
  } finally {
    await inUse.close();
  }
  await proveFromOutside(stage, cluster);
}

async function shutDownAndStart(inUse: ClusterInUse): Promise<void> {
  const { stage, cluster, masters, kubectl } = inUse;
  const { lab, step, check, signal } = stage;
  const pod = await step('a pod that records its termination', () => startRecordingPod(inUse));
  await kubectl(['cordon', 'm3']);

  const before = await readClusterState(lab, masters);
  await step('barque shutdown --power-off: all machines are off', () => shutDown(inUse, '--power-off'));
  await step('barque start, while they boot', async () => {
    for (const { name } of cluster.nodes) await on(lab, name, { wait: false, signal });
    await started(inUse);
  });
  await check('the pod terminated gracefully, and is back with its uid and data', () => pod.isBack());
  await check('the cluster is the same, and no write is lost', async () => {
    assert.deepEqual(stateChanges(before, await readClusterState(lab, masters), everyProcess), []);
    assert.deepEqual(await lostWrites(inUse, masters), []);
  });
  await check('only the node that was cordoned by hand is cordoned', async () => {
    const cordoned = 'jsonpath={.items[?(@.spec.unschedulable==true)].metadata.name}';
    assert.equal(await kubectl(['get', 'nodes', '-o', cordoned]), 'm3');
  });
  await kubectl(['uncordon', 'm3']);

  await step('barque shutdown, without switching off', () => shutDown(inUse));
  await step('barque start', () => started(inUse));
  await check('the pod is the same again', () => pod.isBack());
}

async function shutDown({ stage, cluster }: ClusterInUse, ...options: readonly string[]): Promise<void> {
  const { lab, say, signal } = stage;
  const ended = await succeeded(cluster.operator.operate(['shutdown', ...options]).ended);
  say(`        took ${ended.seconds.toFixed(1)} s; changed ${changedSteps(ended).join(', ')}`);
  if (options.length === 0) return;
  const areOff = async () => (await list(lab)).every(({ running }) => !running) || undefined;
  await until('all machines are off', 180, areOff, signal);
}

async function started({ stage, cluster }: ClusterInUse): Promise<void> {
  const ended = await succeeded(cluster.operator.operate(['start']).ended);
  stage.say(`        took ${ended.seconds.toFixed(1)} s; changed ${changedSteps(ended).join(', ')}`);
}

/** A pod without a controller on w1: its end is noted on the host, and its first start in its own volume. */
const noting = (image: string) => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name: 'noting', namespace: 'default' },
  spec: {
    nodeName: 'w1',
    terminationGracePeriodSeconds: 20,
    containers: [
      {
        name: 'noting',
        image,
        imagePullPolicy: 'Never',
        command: [
          'sh',
          '-c',
          'test -e /own/first || date +%s >/own/first; trap "sleep 3; echo ended >>/host/noted; exit 0" TERM; while :; do sleep 1; done',
        ],
        volumeMounts: [
          { name: 'own', mountPath: '/own' },
          { name: 'host', mountPath: '/host' },
        ],
      },
    ],
    volumes: [
      { name: 'own', emptyDir: {} },
      { name: 'host', hostPath: { path: '/var/noting', type: 'DirectoryOrCreate' } },
    ],
  },
});

async function startRecordingPod({ stage, kubectl }: ClusterInUse): Promise<{ isBack: () => Promise<void> }> {
  const { lab, signal } = stage;
  const images = await onNode(
    lab,
    'w1',
    '/opt/barque/bin/ctr -a /run/barque/containerd/containerd.sock -n k8s.io images ls -q | grep /busybox:',
  );
  await kubectl(['apply', '-f', '-'], { input: dump(noting(images.trim().split('\n')[0] ?? '')) });
  const own = async () => {
    const [pod] = (await getObjects(kubectl, 'pods', '-n', 'default')).filter(isReady);
    if (pod === undefined) return undefined;
    return `${pod.metadata.uid} ${await kubectl(['-n', 'default', 'exec', 'noting', '--', 'cat', '/own/first'])}`;
  };
  const first = await until('the pod is Ready', 60, own, signal);
  let ends = 0;
  return {
    isBack: async () => {
      assert.equal(await until('the pod is Ready again', 120, own, signal), first);
      ends += 1;
      assert.equal(await onNode(lab, 'w1', 'cat /var/noting/noted'), 'ended\n'.repeat(ends));
    },
  };
}
