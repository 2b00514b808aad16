import assert from 'node:assert/strict';
import { dump } from 'js-yaml';
import { down, list, on, onNode } from '../lab.ts';
import { changedSteps, succeeded } from './deploy.ts';
import { getObjects, isReady } from './kubectl.ts';
import { comesBack, orders } from './power.ts';
import { proveFromOutside } from './proofs.ts';
import type { Scenario, Stage } from './stage.ts';
import { type Ground, standingCluster } from './standing/ground.ts';
import { everyProcess, lifeChanges, lifeOf } from './standing/life.ts';
import { lostWrites } from './standing/lost-writes.ts';
import { until } from './until.ts';

/** A site in use is shut down and started: in order, and as it comes. */
export const shutdown: Scenario = {
  name: 'shutdown',
  shows:
    'a site in use is shut down and started, in order and in five others, with either kind of etcd: pods end in their time and keep their data, and nothing is lost',
  minutes: 90,
  run: async (stage) => {
    for (const etcd of ['external', 'stacked'] as const) {
      await down(stage.lab);
      await play(stage, etcd);
    }
  },
};

async function play(stage: Stage, etcd: 'external' | 'stacked'): Promise<void> {
  const { lab, step, check, signal } = stage;
  const ground = await standingCluster(stage, etcd, { as: 'root' });
  const { cluster, masters, kubectl } = ground;
  try {
    const pod = await step('a pod that notes how it ends', () => startNoting(ground));
    await kubectl(['cordon', 'm3']);

    const before = await lifeOf(lab, masters);
    await step('barque shutdown --power-off: all machines are off', () => shutDown(ground, '--power-off'));
    await step('barque start, while they boot', async () => {
      for (const { name } of cluster.nodes) await on(lab, name, { wait: false, signal });
      await started(ground);
    });
    await check('the pod ended in its time, and is the same with its data', () => pod.isBack());
    await check('the cluster is the same, and no write is lost', async () => {
      assert.deepEqual(lifeChanges(before, await lifeOf(lab, masters), everyProcess), []);
      assert.deepEqual(await lostWrites(ground, masters), []);
    });
    await check('only the node that was cordoned by hand is cordoned', async () => {
      const cordoned = 'jsonpath={.items[?(@.spec.unschedulable==true)].metadata.name}';
      assert.equal(await kubectl(['get', 'nodes', '-o', cordoned]), 'm3');
    });
    await kubectl(['uncordon', 'm3']);

    await step('barque shutdown, without switching off', () => shutDown(ground));
    await step('barque start', () => started(ground));
    await check('the pod is the same again', () => pod.isBack());

    for (const order of etcd === 'external' ? orders.slice(0, 3) : orders.slice(3)) {
      const life = await lifeOf(lab, masters);
      await step('barque shutdown --power-off', () => shutDown(ground, '--power-off'));
      await check(`without barque start, ${order.title}`, () => comesBack(ground, order, life));
    }
  } finally {
    await ground.close();
  }
  await proveFromOutside(stage, cluster);
}

async function shutDown({ stage, cluster }: Ground, ...options: readonly string[]): Promise<void> {
  const { lab, say, signal } = stage;
  const ended = await succeeded(cluster.operator.operate(['shutdown', ...options]).ended);
  say(`        took ${ended.seconds.toFixed(1)} s; changed ${changedSteps(ended).join(', ')}`);
  if (options.length === 0) return;
  const areOff = async () => (await list(lab)).every(({ running }) => !running) || undefined;
  await until('all machines are off', 180, areOff, signal);
}

async function started({ stage, cluster }: Ground): Promise<void> {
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

async function startNoting({ stage, kubectl }: Ground): Promise<{ isBack: () => Promise<void> }> {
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
