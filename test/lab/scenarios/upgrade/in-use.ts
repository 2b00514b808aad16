import assert from 'node:assert/strict';
import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { kubeadmTags, releaseOf } from '../../../../shared/catalog/releases.ts';
import { backup } from '../../../../shared/cluster/backups/backup.ts';
import { onNode } from '../../lab.ts';
import { succeeded } from '../deploy.ts';
import { getObjects, isReady, type Kubectl, kubectlOutside } from '../kubectl.ts';
import type { Scenario } from '../stage.ts';
import { upgradable } from './upgrade.ts';
import { applied, image, server } from './workload.ts';

const [from, to] = ['1.36.8', '1.37.3'];
const dns = ['-n', 'kube-system', 'deployment/coredns'];

/** Two replicas without a budget, one on each worker, so an evicted one waits for its node. Each takes 15 s to become Ready. */
const database = {
  ...{ apiVersion: 'apps/v1', kind: 'StatefulSet', metadata: { name: 'db' } },
  spec: {
    ...{ replicas: 2, serviceName: 'db', podManagementPolicy: 'Parallel', selector: { matchLabels: { app: 'db' } } },
    template: {
      metadata: { labels: { app: 'db' } },
      spec: {
        terminationGracePeriodSeconds: 1,
        affinity: {
          podAntiAffinity: {
            requiredDuringSchedulingIgnoredDuringExecution: [
              { topologyKey: 'kubernetes.io/hostname', labelSelector: { matchLabels: { app: 'db' } } },
            ],
          },
        },
        containers: [
          {
            ...{ name: 'db', image, command: ['sh', '-c', 'sleep 15 && exec httpd -f -p 8080 -h /'] },
            readinessProbe: { tcpSocket: { port: 8080 }, periodSeconds: 2 },
          },
        ],
      },
    },
  },
};

async function furnish(kubectl: Kubectl): Promise<void> {
  const crashing = server('crashing', 1, {
    containers: [{ name: 'crashing', image, command: ['sh', '-c', 'exit 1'], readinessProbe: { tcpSocket: { port: 8080 } } }],
  });
  await applied(
    kubectl,
    database,
    server('tolerant', 1, { tolerations: [{ operator: 'Exists' }], nodeSelector: { 'kubernetes.io/hostname': 'w1' } }),
    { ...crashing, metadata: { name: 'crashing', namespace: 'kube-system' } },
  );
  await kubectl(['set', 'resources', ...dns, '--limits=memory=321Mi']);
  for (const workload of [['statefulset/db'], ['deployment/tolerant'], dns])
    await kubectl(['rollout', 'status', ...workload, '--timeout=120s']);
}

/** The fewest Ready replicas of the database that the API showed during the work. */
async function fewestReady(kubectl: Kubectl, work: () => Promise<unknown>): Promise<number> {
  const done = new AbortController();
  const counts: number[] = [];
  const watching = (async () => {
    while (!done.signal.aborted) {
      // the only API server is away at times
      const pods = await getObjects(kubectl, 'pods', '-l', 'app=db', '--request-timeout=3s').catch(() => undefined);
      if (pods) counts.push(pods.filter(isReady).length);
      await sleep(2000);
    }
  })();
  await work().finally(() => done.abort());
  await watching;
  return Math.min(...counts);
}

export const upgradeInUse: Scenario = {
  name: 'upgrade-in-use',
  shows: `one master and two workers with a site's workloads and edits, ${from} to ${to}; a drain; the last backup is restored`,
  minutes: 30,
  run: async (stage) => {
    const { lab, step, check } = stage;
    const { operator, path } = await upgradable(stage, from, to, { masters: 1, workers: 2, etcd: 'stacked' });
    const kubectl = await kubectlOutside(stage, operator, from);
    await step('a StatefulSet, a pod that tolerates the cordon, a crashing system pod and an edit of CoreDNS', () =>
      furnish(kubectl),
    );
    await check('a removed feature gate in KUBELET_EXTRA_ARGS is refused, and the crashing pod is named', async () => {
      const forecast = () => operator.operate(['upgrade', '-b', path, '--dry-run']).ended;
      await onNode(lab, 'w2', 'echo KUBELET_EXTRA_ARGS=--feature-gates=BtreeWatchCache=true >/etc/default/kubelet');
      const { problems } = await forecast().finally(() => onNode(lab, 'w2', 'rm /etc/default/kubelet'));
      assert.deepEqual(
        problems.map(({ code, host }) => [code, host]),
        [['upgrade.kubelet-extra-args', 'w2']],
      );
      assert.match(JSON.stringify((await forecast()).warnings), /cluster\.unready-pods.*kube-system\/crashing-/);
    });

    const fewest = await step('barque upgrade', () =>
      fewestReady(kubectl, () => succeeded(operator.operate(['upgrade', '-b', path]).ended)),
    );
    await check('the StatefulSet always had a Ready replica, and has both at the end', async () => {
      assert.deepEqual([fewest, (await getObjects(kubectl, 'pods', '-l', 'app=db')).filter(isReady).length], [1, 2]);
      assert.doesNotMatch(await kubectl(['get', 'nodes', '-o', 'jsonpath={.items[*].metadata}']), /barque-(evicted|cordoned)/);
    });
    await check('CoreDNS has its new image and its memory limit', async () => {
      const container = await kubectl(['get', ...dns, '-o', 'jsonpath={.spec.template.spec.containers[0]}']);
      for (const part of ['"memory":"321Mi"', `:${kubeadmTags(releaseOf(to) ?? assert.fail()).coredns}"`])
        assert.ok(container.includes(part), container);
    });
    await step('barque node drain, with the pod that tolerates the cordon', async () => {
      await succeeded(operator.operate(['node', 'drain', 'w1']).ended);
      await succeeded(operator.operate(['node', 'uncordon', 'w1']).ended);
    });

    const folder = join(operator.workspace, 'backups');
    const names = (await readdir(folder)).sort();
    await check('each backup states the versions that ran', async () => {
      const read = async (name: string) => backup.parse(JSON.parse(await readFile(join(folder, name, 'backup.json'), 'utf8')));
      const versions = (await Promise.all(names.map(read))).map(
        ({ kubernetes = [], etcd }) => `${kubernetes.join()} ${etcd.version.slice(0, 3)}`,
      );
      assert.deepEqual(versions, [`${from} 3.6`, `${to} 3.6`, `${to} 3.7`]);
    });
    await step('the last backup is restored', () =>
      succeeded(operator.operate(['restore', names.at(-1) ?? '', '--confirm', 'lab', '--skip-backup']).ended),
    );
  },
};
