import assert from 'node:assert/strict';
import { dump } from 'js-yaml';
import { encryptedPrefix } from '../../../shared/components/hardening/encryption.ts';
import { down, inLab, type LabNode, labSpec, onNode, secretsFile, up } from '../lab.ts';
import { program } from './barque.ts';
import { checkReapplyIsNoOp, expectSuccess } from './deploy.ts';
import { etcdctl, persistentKeys } from './etcd.ts';
import { getObjects, isReady, type Kubectl, kubectlOutside } from './kubectl.ts';
import { newestBackup, type Operator, withPassphrase } from './operator.ts';
import { restoreAfterRotation } from './restore-after-rotation.ts';
import { type Cluster, verifyClusterExternally } from './verify-cluster.ts';
import { onStandardCluster, type SharingScenario } from './shared-cluster.ts';
import type { Stage } from './stage.ts';
import { until } from './until.ts';

/** All machines are lost; only the workspace with a backup remains. */
export const allHostsLost: readonly SharingScenario[] = [
  {
    name: 'all-hosts-lost/external',
    shows:
      'every machine is replaced by a new one: the cluster is deployed again, and a backup brings back its workloads and its encrypted Secrets',
    minutes: 20,
    expectedSeconds: 320,
    ...onStandardCluster('external', 'changed', restoreOnNewHosts),
  },
  restoreAfterRotation,
];

const password = 'survives-the-loss';

async function restoreOnNewHosts(stage: Stage, deployed: Cluster): Promise<void> {
  const { lab, step, check, say, signal } = stage;
  const cluster = { ...deployed, operator: await withPassphrase(deployed.operator) };
  const { operator, nodes, version } = cluster;
  const kubectl = await kubectlOutside(stage, operator, version);
  await step('deploy a workload and take a backup', async () => {
    const image = await onNode(
      lab,
      'w1',
      '/opt/barque/bin/ctr -a /run/barque/containerd/containerd.sock -n k8s.io images ls -q | grep /busybox:',
    );
    await kubectl(['apply', '-f', '-'], { input: dump(web(image.trim().split('\n')[0] ?? '')) });
    await kubectl(['create', 'secret', 'generic', 'db', `--from-literal=password=${password}`]);
    await waitForWorkload(stage, kubectl);
    await expectSuccess(operator.operate(['backup']).ended);
  });
  const checkSecret = () =>
    check('the Secret is ciphertext in etcd, and readable through the API', async () => {
      const stored = await onNode(lab, 'm1', etcdctl('external', 'get', '/registry/secrets/default/db'));
      assert.ok(stored.includes(`k8s:enc:${encryptedPrefix}:`) && !stored.includes(password), 'it is stored as plaintext');
      assert.equal(atob(await kubectl(['get', 'secret', 'db', '-o', 'jsonpath={.data.password}'])), password);
    });
  await checkSecret();
  const before = await readUids(kubectl);
  const keys = await persistentKeys(lab, 'm1', 'external');
  const backup = await newestBackup(operator);

  await step('all machines are replaced', async () => {
    await down(lab);
    await up(lab, { signal });
    // the operator still has the passwords
    await secretsFile(lab);
    for (const { addresses } of nodes) await forgetKey(stage, operator, addresses[0] ?? '');
  });
  // a different first master, so that the nodes get different pod CIDRs
  const [m1, ...others] = nodes;
  assert.ok(m1);
  await operator.writeSpec(labSpec(mastersFirst([...others, m1]), { kubernetes: version }));
  const redeployed = await step('apply deploys a new cluster', () => expectSuccess(operator.run('apply')));
  const ended = await step('barque restore', () =>
    expectSuccess(operator.operate(['restore', backup, '--confirm', 'lab']).ended),
  );
  say(`        deployed in ${redeployed.seconds.toFixed(0)} s, restored in ${ended.seconds.toFixed(0)} s`);
  await step(`all ${keys.length} keys and the objects’ uids are back, and the workload serves`, async () => {
    assert.deepEqual(await persistentKeys(lab, 'm1', 'external'), keys);
    assert.deepEqual(await readUids(kubectl), before);
    await waitForWorkload(stage, kubectl);
  });
  await checkSecret();
  await verifyClusterExternally(stage, cluster);
  await checkReapplyIsNoOp(stage, operator);
}

/** Masters first, as a spec has them. */
const mastersFirst = (nodes: readonly LabNode[]): LabNode[] => [
  ...nodes.filter(({ role }) => role === 'master'),
  ...nodes.filter(({ role }) => role !== 'master'),
];

const forgetKey = ({ lab, signal }: Stage, { workspace }: Operator, address: string) =>
  inLab(lab, [process.execPath, program, 'known-hosts', 'remove', address, '-w', workspace], { signal });

const replicas = 4;

/** Web servers whose readiness probes use the pod network. */
const web = (image: string) => ({
  apiVersion: 'apps/v1',
  kind: 'Deployment',
  metadata: { name: 'web', namespace: 'default' },
  spec: {
    replicas,
    selector: { matchLabels: { app: 'web' } },
    template: {
      metadata: { labels: { app: 'web' } },
      spec: {
        tolerations: [{ operator: 'Exists' }],
        containers: [
          {
            name: 'web',
            image,
            imagePullPolicy: 'Never',
            command: ['httpd', '-f', '-p', '8080', '-h', '/etc'],
            readinessProbe: { httpGet: { port: 8080, path: '/hostname' }, periodSeconds: 1 },
          },
        ],
      },
    },
  },
});

const waitForWorkload = ({ signal }: Stage, kubectl: Kubectl) =>
  until(
    `${replicas} Ready pods`,
    180,
    async () => (await getObjects(kubectl, 'pods', '-l', 'app=web')).filter(isReady).length === replicas || undefined,
    signal,
  );

/** Reads the UIDs of objects that no controller recreates, so that equal UIDs identify the same objects. */
async function readUids(kubectl: Kubectl): Promise<string[]> {
  const kinds = ['namespaces', 'deployments.apps', 'serviceaccounts', 'nodes', 'configmaps'];
  const found = await Promise.all(kinds.map(async (kind) => [kind, await getObjects(kubectl, kind, '-A')] as const));
  return found.flatMap(([kind, all]) => all.map(({ metadata: { name, uid } }) => `${kind} ${name} ${uid}`)).sort();
}
