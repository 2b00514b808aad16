import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { layout } from '../../../shared/model/layout.ts';
import { off, on, onNode } from '../lab.ts';
import { type BarqueResult, describeExit } from './barque.ts';
import { checkReapplyIsNoOp, expectSuccess } from './deploy.ts';
import { readHealth } from './health/status.ts';
import { expireAuthorities } from './in-use/expire.ts';
import { kubectlOutside } from './kubectl.ts';
import { newestBackup } from './operator.ts';
import { listCertificates } from './renew.ts';
import { onStandardCluster, type SharingScenario } from './shared-cluster.ts';
import type { Stage } from './stage.ts';
import { until } from './until.ts';
import { type Cluster, verifyClusterExternally } from './verify-cluster.ts';
import { whileWriting } from './while-writing.ts';

export const extendCa: SharingScenario = {
  name: 'extend-ca',
  shows: 'the CAs expire and the hosts lose power; the CAs are extended, and the cluster works again with its data',
  minutes: 20,
  expectedSeconds: 300,
  ...onStandardCluster('external', 'healthy', testExtension),
};

export const rotateCa: SharingScenario = {
  name: 'rotate-ca',
  shows: 'the CAs are rotated while a client writes, and each phase is killed and resumed; the old credentials are refused',
  minutes: 40,
  expectedSeconds: 800,
  ...onStandardCluster('external', 'changed', testRotation),
};

async function testExtension(stage: Stage, cluster: Cluster): Promise<void> {
  const { step, check, say, lab, signal } = stage;
  const { operator } = cluster;
  const nodes = cluster.nodes.map(({ name }) => name);
  const masters = cluster.nodes.filter(({ role }) => role === 'master').map(({ name }) => name);
  const kubectl = await kubectlOutside(stage, operator, cluster.version);
  // a deployment's test namespace may still be terminating
  const lasting = '--field-selector=metadata.name!=barque-proof';
  const identity = () => kubectl(['get', 'namespaces,nodes', lasting, '-o', 'jsonpath={.items[*].metadata.uid}']);
  const before = await identity();
  await step('the CAs expire while the hosts are off', async () => {
    await expireAuthorities(lab, masters, nodes, operator.workspace);
    await Promise.all(nodes.map((node) => off(lab, node)));
    await Promise.all(nodes.map((node) => on(lab, node, { signal })));
  });
  await step('a renewal is refused, and names the expired CA', async () => {
    const ended = await operator.operate(['certs', 'renew']).ended;
    assert.deepEqual(
      [ended.status, ended.problems.map(({ code }) => code)],
      [2, ['pki.authority-out-of-date']],
      describeExit(ended),
    );
  });
  const ended = await step('barque certs extend-ca', () => expectSuccess(operator.operate(['certs', 'extend-ca']).ended));
  say(`        extended after expiry in ${ended.seconds.toFixed(0)} s`);
  await check('it is the same cluster', async () => assert.equal(await identity(), before));
  await checkSettled(stage, cluster);
}

/** The cluster is healthy, and the workspace, the nodes and `cluster-info` have the same certificates. */
async function checkSettled(stage: Stage, cluster: Cluster): Promise<void> {
  const { operator, version } = cluster;
  await stage.check('every certificate is valid and equals the workspace’s', async () => {
    for (const [place, { match, certificate }] of await listCertificates(stage, cluster)) {
      assert.deepEqual([match, certificate?.length], ['same', 'as-specified'], place);
      assert.ok(Date.parse(certificate?.notAfter ?? '') > Date.now(), place);
    }
  });
  await checkPublished(stage, { operator, version });
  await stage.check('barque status', async () => {
    const isHealthy = async () => ((await readHealth(stage, operator)).verdict === 'healthy' ? true : undefined);
    await until('the cluster is healthy', 30, isHealthy, stage.signal);
  });
  await verifyClusterExternally(stage, cluster);
  await checkReapplyIsNoOp(stage, operator);
}

export const checkPublished = (stage: Stage, { operator, version }: Pick<Cluster, 'operator' | 'version'>): Promise<void> =>
  stage.check('cluster-info and the ConfigMaps for pods and aggregated APIs have only the current CA', async () => {
    const kubectl = await kubectlOutside(stage, operator, version);
    const ca = (await readFile(join(operator.workspace, 'pki', 'pki.kubernetes-ca.crt'), 'utf8')).trim();
    const read = async (namespace: string, name: string, key: string) =>
      (await kubectl(['-n', namespace, 'get', 'configmap', name, '-o', `jsonpath={.data.${key}}`])).trim();
    const [, data = ''] = /certificate-authority-data: (\S+)/.exec(await read('kube-public', 'cluster-info', 'kubeconfig')) ?? [];
    assert.equal(Buffer.from(data, 'base64').toString().trim(), ca);
    assert.equal(await read('default', 'kube-root-ca.crt', 'ca\\.crt'), ca);
    assert.equal(await read('kube-system', 'extension-apiserver-authentication', 'client-ca-file'), ca);
  });

/** Runs a phase, kills it at its first change in a step, and resumes it. */
async function killAndResumePhase({ say }: Stage, { operator }: Cluster, phase: string, step: RegExp): Promise<BarqueResult> {
  let isKilled = false;
  const barque = operator.operate(['certs', 'rotate-ca', phase], {
    onEvent: (event) => {
      if (isKilled || event.type !== 'resource-changed' || !step.test(event.step)) return;
      isKilled = true;
      barque.kill();
      say(`        ${phase}: killed in ${event.step}, after ${event.what}`);
    },
  });
  const killed = await barque.ended;
  assert.equal(killed.status, null, `it was to be killed: ${describeExit(killed)}`);
  const resumed = await expectSuccess(operator.operate(['resume']).ended);
  return { ...resumed, seconds: killed.seconds + resumed.seconds, events: [...killed.events, ...resumed.events] };
}

/** Commands on m1 that use the credentials in a directory. They trust any server, so only the server can refuse. */
function credentialProbes({ nodes, topology }: Cluster, directory: string): Readonly<Record<string, string>> {
  const pki = `${directory}/kubernetes/pki`;
  const etcdClient = topology === 'stacked' ? `${pki}/apiserver-etcd-client` : `${directory}/etcd/pki/client`;
  const get = (url: string, credentials: string, path: string) =>
    `${layout.kubectl} --kubeconfig /dev/null --insecure-skip-tls-verify --request-timeout=5s --server ${url} ${credentials} get --raw ${path}`;
  const pair = (stem: string) => `--client-certificate ${stem}.crt --client-key ${stem}.key`;
  const admin = pair(`${pki}/apiserver-kubelet-client`);
  return Object.fromEntries(
    nodes.flatMap(({ name, role, addresses: [address = ''] }) => [
      [`kubelet of ${name}`, get(`https://${address}:10250`, admin, '/pods')] as const,
      ...(role === 'master'
        ? ([
            [`API of ${name}, certificate`, get(`https://${address}:6443`, admin, '/api')],
            [`API of ${name}, token`, get(`https://${address}:6443`, `--token "$(cat ${directory}/token)"`, '/api')],
            [
              `etcd of ${name}`,
              `${layout.etcdctl} --endpoints https://${address}:2379 --insecure-skip-tls-verify --command-timeout=2s --cert ${etcdClient}.crt --key ${etcdClient}.key member list`,
            ],
          ] as const)
        : []),
    ]),
  );
}

async function testRotation(stage: Stage, cluster: Cluster): Promise<void> {
  const { step, check, say, lab } = stage;
  const { operator } = cluster;
  const leak = (directory: string) =>
    onNode(
      lab,
      'm1',
      `mkdir ${directory} && cp -a /etc/kubernetes ${directory} && { [ ! -d /etc/etcd ] || cp -a /etc/etcd ${directory}; } && ${layout.kubectl} --kubeconfig ${layout.adminConf} create token default --duration 24h >${directory}/token`,
    );
  const listAccepting = async (directory: string): Promise<string[]> => {
    const probes = Object.entries(credentialProbes(cluster, directory));
    const script = probes.map(([name, command]) => `if ${command} >/dev/null 2>&1; then echo '${name}'; fi`).join('\n');
    return (await onNode(lab, 'm1', script)).split('\n').filter((line) => line !== '');
  };
  const servers = Object.keys(credentialProbes(cluster, ''));
  await step('copied credentials work at every API server, kubelet and etcd member', async () => {
    await leak('/root/old');
    assert.deepEqual(await listAccepting('/root/old'), servers);
  });

  await whileWriting(stage, cluster, 'trust', () => killAndResumePhase(stage, cluster, 'trust', /^ca-control-plane/));
  const backup = await newestBackup(operator);
  await check('during the pause, status names the rotation, and an apply is refused', async () => {
    const { verdict, findings } = await readHealth(stage, operator);
    assert.equal(verdict, 'healthy');
    assert.ok(findings.some(({ problem }) => problem.code === 'health.authority-rotating'));
    const { problems } = await operator.run('apply');
    assert.deepEqual(
      problems.map(({ code }) => code),
      ['ca.change-unfinished'],
    );
  });
  await whileWriting(stage, cluster, 'switch', () => killAndResumePhase(stage, cluster, 'switch', /^ca-control-plane/));
  await whileWriting(stage, cluster, 'drop', () => killAndResumePhase(stage, cluster, 'drop', /^ca-node\//));

  await check('the old credentials are refused everywhere, and the new ones accepted', async () => {
    assert.deepEqual(await listAccepting('/root/old'), []);
    await leak('/root/new');
    assert.deepEqual(await listAccepting('/root/new'), servers);
    say(`        old credentials refused in ${servers.length} of ${servers.length} probes`);
  });
  await checkSettled(stage, cluster);
  await step('a backup from before the rotation is restored', () =>
    expectSuccess(operator.operate(['restore', backup, '--confirm', 'lab']).ended),
  );
  await checkPublished(stage, cluster);
  await check('the old credentials are still refused', async () => assert.deepEqual(await listAccepting('/root/old'), []));
  await verifyClusterExternally(stage, cluster);
}
