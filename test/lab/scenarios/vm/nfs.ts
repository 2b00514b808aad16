import assert from 'node:assert/strict';
import { repositories } from '../../../../shared/catalog/repositories.ts';
import { tags } from '../../../../shared/catalog/releases.ts';
import { nfs as addOn } from '../../../../shared/components/application/nfs/definition.ts';
import { selectPublishedImages } from '../../../../shared/needs/published.ts';
import { labSpec, onNode } from '../../lab.ts';
import { describeExit } from '../barque.ts';
import { modifyBundleCopy } from '../changed-bundle.ts';
import { installNodePackages } from '../debian-packages.ts';
import { checkReapplyIsNoOp, expectSuccess, prepareLab } from '../deploy.ts';
import { waitForHealthyStatus } from '../health/status.ts';
import { getObjects, isReady, kubectlOutside } from '../kubectl.ts';
import type { Scenario, Stage } from '../stage.ts';
import { copyImage, lacksImage } from '../supplied-images.ts';
import { emulatedHostFlags, type Operator } from '../operator.ts';
import { until } from '../until.ts';

const image = selectPublishedImages(addOn.images)[0]?.name ?? '';
/** Containers have only the modules of this machine's kernel, so the clients and the server are virtual machines. */
const clients = ['w1', 'w2'] as const;
const server = { name: 'w3', address: '10.77.0.23', directory: '/srv/volumes' } as const;

const claim = {
  apiVersion: 'v1',
  kind: 'PersistentVolumeClaim',
  metadata: { name: 'shared' },
  spec: { accessModes: ['ReadWriteMany'], storageClassName: 'nfs', resources: { requests: { storage: '1Gi' } } },
};

/** A pod that is not root, named after its node. */
const podOn = (node: string): object => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name: node },
  spec: {
    nodeSelector: { 'kubernetes.io/hostname': node },
    terminationGracePeriodSeconds: 0,
    securityContext: { runAsUser: 1000 },
    containers: [
      {
        name: 'main',
        image: `${repositories.busybox}:${tags.busybox}`,
        command: ['sleep', '3600'],
        volumeMounts: [{ name: 'shared', mountPath: '/data' }],
      },
    ],
    volumes: [{ name: 'shared', persistentVolumeClaim: { claimName: 'shared' } }],
  },
});

const onServer = ({ lab, signal }: Stage, command: string): Promise<string> => onNode(lab, server.name, command, { signal });

const exportWith = (stage: Stage, options: string): Promise<string> =>
  onServer(
    stage,
    `mkdir -p ${server.directory} && echo '${server.directory} 10.77.0.0/24(${options},no_subtree_check)' >/etc/exports &&
    systemctl start nfs-server && exportfs -ra`,
  );

/** The apply would name the cause too, but only at its time limit, which is 25 minutes for emulated hosts. */
async function followAdvice(stage: Stage, operator: Operator): Promise<void> {
  const namesCause = async () => {
    let printed = '';
    await operator.operate(['diagnose'], { withoutJson: true, onText: (text) => void (printed += text) }).ended;
    return printed.includes('rw,no_root_squash') || undefined;
  };
  await stage.step('diagnose names the export that squashes root', () =>
    until('the cause', 900, namesCause, stage.signal, 20_000),
  );
  await exportWith(stage, 'rw,no_root_squash');
}

async function checkSharedVolume(stage: Stage, operator: Operator, version: string): Promise<void> {
  const { step, check, signal } = stage;
  const kubectl = await kubectlOutside(stage, operator, version);
  await step('two pods on different nodes mount one claim', async () => {
    const items = [claim, ...clients.map(podOn)];
    await kubectl(['apply', '-f', '-'], { input: JSON.stringify({ apiVersion: 'v1', kind: 'List', items }) });
    const areReady = async () => (await getObjects(kubectl, 'pods')).filter(isReady).length === clients.length || undefined;
    await until('both pods are Ready', 300, areReady, signal, 3000);
  });
  const inPod = (pod: string, script: string) => kubectl(['--request-timeout=60s', 'exec', pod, '--', 'sh', '-c', script]);
  await step('each reads what the other has written', async () => {
    for (const pod of clients) await inPod(pod, `echo from ${pod} >/data/${pod}`);
    assert.deepEqual([await inPod('w1', 'cat /data/w2'), await inPod('w2', 'cat /data/w1')], ['from w2\n', 'from w1\n']);
  });
  await check('status is healthy', async () => {
    await waitForHealthyStatus(stage, operator, 120);
  });
  await check('the server keeps the files of a deleted claim', async () => {
    await kubectl(['delete', 'pods,persistentvolumeclaims', '--all', '--wait=false']);
    const readArchive = () => onServer(stage, `cat ${server.directory}/archived-default-shared-*/w?`);
    assert.equal(await until('the archived directory', 180, readArchive, signal, 3000), 'from w1\nfrom w2\n');
  });
}

export const nfs: Scenario = {
  name: 'nfs',
  shows:
    'pods on two virtual machines share a volume on Linux’s NFS server; a missing client and an export that squashes root are named; a deleted claim’s files are kept',
  minutes: 60,
  expectedSeconds: 900,
  lacks: () => lacksImage(image),
  run: async (stage) => {
    const { step, check } = stage;
    const cluster = await prepareLab(stage, {
      masters: 1,
      workers: 3,
      images: { w1: 'vm-nfs', w2: 'vm-nfs', w3: 'vm-nfs' },
      cpus: 1,
      choose: (nodes) => nodes.filter(({ name }) => name !== server.name),
    });
    const bundle = await modifyBundleCopy(stage, cluster.operator.bundle, async (parts, blobs) => [
      ...parts,
      (await copyImage(image, blobs)) ?? assert.fail(`the layout lacks ${image}`),
    ]);
    const operator = cluster.operator.with({ bundle, flags: emulatedHostFlags });
    const applications = [{ kind: 'nfs', export: `${server.address}:${server.directory}` } as const];
    await operator.writeSpec({ ...labSpec(cluster.nodes), applications });

    await check('a host without mount.nfs is refused', async () => {
      const ended = await operator.run('apply');
      assert.deepEqual([ended.status, ended.problems.map(({ host }) => host)], [2, ['m1']], describeExit(ended));
    });
    await step('the master gets the client', () => installNodePackages(stage, cluster.nodes[0] ?? assert.fail(), ['nfs-common']));
    await exportWith(stage, 'rw');
    const waiting = Promise.withResolvers<undefined>();
    const applying = operator.run('apply', {
      onEvent: (event) => {
        if (event.type === 'step-waiting' && event.step.startsWith('applications/')) waiting.resolve(undefined);
      },
    });
    await step('the apply waits for the provisioner', async () => {
      const ended = await Promise.race([waiting.promise, applying]);
      assert.ok(!ended, ended && describeExit(ended));
    });
    await followAdvice(stage, operator);
    await step('after that advice, the apply succeeds', () => expectSuccess(applying));
    await checkReapplyIsNoOp(stage, operator);
    await checkSharedVolume(stage, operator, cluster.version);
  },
};
