import assert from 'node:assert/strict';
import { onNode } from '../lab.ts';
import { type BarqueOptions, type BarqueResult, describeExit } from './barque.ts';
import { checkReapplyIsNoOp, changedSteps, expectSuccess } from './deploy.ts';
import { etcdctl } from './etcd.ts';
import { getObjects, type Kubectl, kubectlOutside } from './kubectl.ts';
import { newestBackup } from './operator.ts';
import { type Cluster, verifyClusterExternally } from './verify-cluster.ts';
import { onStandardCluster, type SharingScenario } from './shared-cluster.ts';
import type { Stage } from './stage.ts';
import { until } from './until.ts';
import { whileWriting } from './while-writing.ts';

const namespace = 'restore';

/** A backup while a client writes; then all data of etcd is destroyed and restored. */
export const restore: SharingScenario = {
  name: 'restore',
  shows:
    "a backup while a client writes; etcd's data is destroyed on all members; the restore is killed midway and resumed; it is refused while members keep data elsewhere",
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

  if (etcd === 'external') await checkDataElsewhere(stage, () => startRestore().ended);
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

/** What a site does to give etcd a faster disk, and how it follows Barque's advice. */
const relocations = [
  {
    host: 'm2',
    setting: 'wal-dir',
    away: 'mv /var/lib/etcd/member/wal /srv/wal && echo ETCD_WAL_DIR=/srv/wal >>/etc/etcd/etcd.env',
    back: 'mv /srv/wal /var/lib/etcd/member/wal && sed -i /^ETCD_WAL_DIR=/d /etc/etcd/etcd.env',
  },
  {
    host: 'm3',
    setting: 'data-dir',
    away: 'cp -a /var/lib/etcd /srv/etcd && sed -i s,=/var/lib/etcd,=/srv/etcd, /etc/etcd/etcd.env',
    back: 'rm -r /var/lib/etcd/* && mv /srv/etcd/* /var/lib/etcd && rmdir /srv/etcd && sed -i s,=/srv/etcd,=/var/lib/etcd, /etc/etcd/etcd.env',
  },
] as const;

async function checkDataElsewhere({ lab, step, signal }: Stage, runRestore: () => Promise<BarqueResult>): Promise<void> {
  const relocate = async (direction: 'away' | 'back') => {
    for (const { host, [direction]: command } of relocations) {
      await onNode(lab, host, `systemctl stop barque-etcd && ${command} && systemctl start barque-etcd`, { signal });
      await until(`etcd on ${host} is healthy`, 60, () => onNode(lab, host, etcdctl('external', 'endpoint health')), signal);
    }
  };
  await step("one member's write-ahead log and another's data directory are moved by hand", () => relocate('away'));
  await step('a restore is refused', async () => {
    const ended = await runRestore();
    assert.deepEqual(
      [ended.status, ended.problems.map(({ code, host, params }) => [code, host, params['setting']])],
      [2, relocations.map(({ host, setting }) => ['restore.data-elsewhere', host, setting])],
      describeExit(ended),
    );
  });
  await step('both are moved back, as Barque advises', () => relocate('back'));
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
