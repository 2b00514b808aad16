import assert from 'node:assert/strict';
import { onNode } from '../lab.ts';
import { type BarqueOptions, type BarqueResult, describeExit } from './barque.ts';
import { checkReapplyIsNoOp, changedSteps, expectSuccess } from './deploy.ts';
import { getObjects, type Kubectl, kubectlOutside } from './kubectl.ts';
import { newestBackup } from './operator.ts';
import { type Cluster, verifyClusterExternally } from './verify-cluster.ts';
import { onStandardCluster, type SharingScenario } from './shared-cluster.ts';
import type { Stage } from './stage.ts';
import { whileWriting } from './while-writing.ts';

const namespace = 'restore';

/** A backup while a client writes; then all data of etcd is destroyed and restored. */
export const restore: SharingScenario = {
  name: 'restore',
  shows: "a backup while a client writes; etcd's data is destroyed on all members; the restore is killed midway and resumed",
  minutes: 25,
  ...onStandardCluster('external', 'healthy', testRestore),
};

async function testRestore(stage: Stage, cluster: Cluster): Promise<void> {
  const { lab, step, check, say, signal } = stage;
  const etcd = cluster.topology === 'stacked' ? 'stacked' : 'external';
  const { operator } = cluster;
  const masters = cluster.nodes.filter(({ role }) => role === 'master').map(({ name }) => name);
  const kubectl = await kubectlOutside(stage, operator, cluster.version);
  const configMaps = async () => {
    const found = await getObjects(kubectl, 'configmaps', '-n', namespace);
    return new Map(found.map(({ metadata }) => [metadata.name, metadata.uid]));
  };
  await kubectl(['create', 'namespace', namespace]);
  await kubectl(['-n', namespace, 'create', 'configmap', 'sentinel']);
  const before = await configMaps();

  const saved = await whileWriting(stage, cluster, 'barque backup', () => expectSuccess(operator.operate(['backup']).ended));
  say(`        ${formatStepDurations(saved)}`);
  await check('the backup was verified by a test restore', () => {
    assert.ok(changedSteps(saved).some((id) => id.startsWith('prove-snapshot/')));
    return Promise.resolve();
  });
  const name = await newestBackup(operator);
  const startRestore = (options?: BarqueOptions) => operator.operate(['restore', name, '--confirm', 'lab'], options);
  await check('no snapshot is left on any master', async () => {
    for (const master of masters) assert.equal(await onNode(lab, master, 'ls -A /var/lib/barque/snapshots 2>/dev/null || :'), '');
  });
  await kubectl(['-n', namespace, 'create', 'configmap', 'later']);

  await step('the data of every member is destroyed', async () => {
    await Promise.all(masters.map((master) => onNode(lab, master, destroy[etcd], { signal })));
  });
  await step('a restore is killed once the first member has its data', async () => {
    const barque = startRestore({
      onEvent: (event) => {
        if (event.type === 'step-finished' && event.step.startsWith('restore-etcd/')) barque.kill();
      },
    });
    const killed = await barque.ended;
    assert.equal(killed.status, null, `it was to be killed: ${describeExit(killed)}`);
  });
  const ended = await step('barque resume', () => expectSuccess(operator.startInWorkspace('resume').ended));
  say(`        ${ended.seconds.toFixed(1)} s; ${formatStepDurations(ended)}`);
  await step('objects from before the backup are restored with their UIDs, and later ones are gone', async () => {
    const after = await configMaps();
    assert.equal(after.get('sentinel'), before.get('sentinel'));
    assert.equal(after.has('later'), false);
  });
  await verifyClusterExternally(stage, cluster);

  await kubectl(['-n', namespace, 'delete', 'configmap', 'sentinel']);
  const containersBefore = await listWatcherContainers(kubectl);
  const secondRestore = await step('a running cluster is restored too', () => expectSuccess(startRestore().ended));
  say(`        ${secondRestore.seconds.toFixed(1)} s; ${formatStepDurations(secondRestore)}`);
  await check('DNS, kube-proxy and the pod network run in new containers', async () => {
    const now = await listWatcherContainers(kubectl);
    assert.equal(now.length, containersBefore.length);
    assert.deepEqual(
      now.filter((id) => containersBefore.includes(id)),
      [],
    );
  });
  await check('an object that was deleted after the backup is restored', async () => {
    assert.equal((await configMaps()).get('sentinel'), before.get('sentinel'));
  });
  await verifyClusterExternally(stage, cluster);
  await checkReapplyIsNoOp(stage, operator);
}

/** The IDs of the containers that watch the API, whose caches are stale after a restore. */
async function listWatcherContainers(kubectl: Kubectl): Promise<string[]> {
  const ids = ['-o', 'jsonpath={.items[*].status.containerStatuses[*].containerID}'];
  const found = await Promise.all([
    kubectl(['get', 'pods', '-n', 'kube-system', '-l', 'k8s-app in (kube-dns, kube-proxy)', ...ids]),
    kubectl(['get', 'pods', '-n', 'kube-flannel', ...ids]),
  ]);
  return found.flatMap((text) => text.trim().split(' '));
}

/**
 * Ends every member and deletes its data. The kubelet would restart a stacked member, so its manifest is where an interrupted restore leaves it.
 */
const destroy = {
  external: 'systemctl stop barque-etcd && rm -rf /var/lib/etcd/*',
  stacked:
    'mv /etc/kubernetes/manifests/etcd.yaml /etc/kubernetes/barque-restore-etcd.yaml && while pgrep -x etcd >/dev/null; do sleep 0.2; done && rm -rf /var/lib/etcd/*',
};

const formatStepDurations = ({ events }: BarqueResult): string => {
  const startedAt = new Map(events.flatMap((event) => (event.type === 'step-started' ? [[event.step, event.at] as const] : [])));
  return events
    .flatMap((event) => {
      if (event.type !== 'step-finished' || event.outcome !== 'changed') return [];
      return [`${event.step} ${((event.at - (startedAt.get(event.step) ?? event.at)) / 1000).toFixed(1)} s`];
    })
    .join(', ');
};
