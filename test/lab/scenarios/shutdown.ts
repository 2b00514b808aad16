import assert from 'node:assert/strict';
import { dump } from 'js-yaml';
import { list, on, onNode } from '../lab.ts';
import { changedSteps, deploy, expectSuccess } from './deploy.ts';
import { getObjects, isReady } from './kubectl.ts';
import { checkPowerCycle, allBootOrders } from './power.ts';
import { verifyClusterExternally } from './verify-cluster.ts';
import type { Scenario, Stage } from './stage.ts';
import { type ClusterInUse, lostWrites, startClusterUse } from './in-use/cluster-in-use.ts';
import { trackedProcesses, stateChanges, readClusterState } from './in-use/cluster-state.ts';
import { until } from './until.ts';

/** A cluster in use is shut down, and started by Barque or by switching its machines on. */
export const shutdown: Scenario = {
  name: 'shutdown',
  shows:
    'a cluster is shut down, and started by `barque start` and by power-on alone: pods terminate gracefully and keep their data, and no write is lost',
  minutes: 35,
  expectedSeconds: 590,
  run: testShutdown,
};

async function testShutdown(stage: Stage): Promise<void> {
  const { lab, step, check } = stage;
  const inUse = await startClusterUse(stage, await deploy(stage, { as: 'root' }));
  const { cluster, masters } = inUse;
  const order = allBootOrders[1] ?? assert.fail('no boot order');
  try {
    await shutDownAndStart(inUse);
    const baseline = await readClusterState(lab, masters);
    await step('barque shutdown --power-off', () => shutDown(inUse, '--power-off'));
    await check(`without barque start, ${order.title}`, () => checkPowerCycle(inUse, order, baseline));
  } finally {
    await inUse.close();
  }
  await verifyClusterExternally(stage, cluster);
}

async function shutDownAndStart(inUse: ClusterInUse): Promise<void> {
  const { stage, cluster, masters, kubectl } = inUse;
  const { lab, step, check, signal } = stage;
  const pod = await step('start a pod that records its termination', () => startRecordingPod(inUse));
  await kubectl(['cordon', 'm3']);

  const before = await readClusterState(lab, masters);
  await step('barque shutdown --power-off: all machines are off', () => shutDown(inUse, '--power-off'));
  await step('barque start, while the machines boot', async () => {
    for (const { name } of cluster.nodes) await on(lab, name, { wait: false, signal });
    await startCluster(inUse);
  });
  await check('the pod terminated gracefully, and is back with its uid and data', () => pod.isBack());
  await check('the cluster is the same, and no write is lost', async () => {
    assert.deepEqual(stateChanges(before, await readClusterState(lab, masters), trackedProcesses), []);
    assert.deepEqual(await lostWrites(inUse, masters), []);
  });
  await check('only the node that was cordoned by hand is cordoned', async () => {
    const cordoned = 'jsonpath={.items[?(@.spec.unschedulable==true)].metadata.name}';
    assert.equal(await kubectl(['get', 'nodes', '-o', cordoned]), 'm3');
  });
  await kubectl(['uncordon', 'm3']);

  await step('barque shutdown, without switching off', () => shutDown(inUse));
  await step('barque start', () => startCluster(inUse));
  await check('the pod is back again with its UID and data', () => pod.isBack());
}

async function shutDown({ stage, cluster }: ClusterInUse, ...options: readonly string[]): Promise<void> {
  const { lab, say, signal } = stage;
  const ended = await expectSuccess(cluster.operator.operate(['shutdown', ...options]).ended);
  say(`        took ${ended.seconds.toFixed(1)} s; changed ${changedSteps(ended).join(', ')}`);
  if (options.length === 0) return;
  const areOff = async () => (await list(lab)).every(({ running }) => !running) || undefined;
  await until('all machines are off', 180, areOff, signal);
}

async function startCluster({ stage, cluster }: ClusterInUse): Promise<void> {
  const ended = await expectSuccess(cluster.operator.operate(['start']).ended);
  stage.say(`        took ${ended.seconds.toFixed(1)} s; changed ${changedSteps(ended).join(', ')}`);
}

/** A bare pod on w1. It records each termination on the host, and its first start in an emptyDir. */
const recordingPod = (image: string) => ({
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
  await kubectl(['apply', '-f', '-'], { input: dump(recordingPod(images.trim().split('\n')[0] ?? '')) });
  const readPodIdentity = async () => {
    const [pod] = (await getObjects(kubectl, 'pods', '-n', 'default')).filter(isReady);
    if (pod === undefined) return undefined;
    return `${pod.metadata.uid} ${await kubectl(['-n', 'default', 'exec', 'noting', '--', 'cat', '/own/first'])}`;
  };
  const first = await until('the pod is Ready', 60, readPodIdentity, signal);
  let terminations = 0;
  return {
    isBack: async () => {
      assert.equal(await until('the pod is Ready again', 120, readPodIdentity, signal), first);
      terminations += 1;
      assert.equal(await onNode(lab, 'w1', 'cat /var/noting/noted'), 'ended\n'.repeat(terminations));
    },
  };
}
