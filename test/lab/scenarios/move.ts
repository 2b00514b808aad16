import assert from 'node:assert/strict';
import { X509Certificate } from 'node:crypto';
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { load } from 'js-yaml';
import { z } from 'zod';
import { containerBundles } from '../../../shared/model/host-layout.ts';
import { layout } from '../../../shared/model/layout.ts';
import { move as moveLab, movedVip, networks, newNetwork, off, on, onNode } from '../lab.ts';
import type { BarqueResult } from './barque.ts';
import { deploy, expectSuccess } from './deploy.ts';
import { checkHealthy, readHealth, waitForHealthyStatus } from './health/status.ts';
import { lostWrites, startClusterUse } from './in-use/cluster-in-use.ts';
import { kubectlOutside } from './kubectl.ts';
import { checkNothingToApply, deploySiteWorkloads, runKilledInEachStep } from './move-checks.ts';
import { moveRolling } from './move-rolling.ts';
import { newestBackup } from './operator.ts';
import { onStandardCluster, type SharingScenario } from './shared-cluster.ts';
import type { Stage } from './stage.ts';
import { until } from './until.ts';
import { type Cluster, verifyClusterExternally, verifyVip } from './verify-cluster.ts';

/** One and a half deployments. */
const budgetMs = 112_000;
export const toNewNetwork: readonly string[] = ['move', '--prefix', `${networks[0]}.0/24=${newNetwork}.0/24`];
const oldAddress = `${networks[0]}.`;

const scenario = (
  name: string,
  shows: string,
  expectedSeconds: number,
  how: Pick<SharingScenario, 'run' | 'shares'>,
): SharingScenario => ({
  name,
  shows: `new addresses ${shows}`,
  minutes: 30,
  expectedSeconds,
  ...how,
});

/** After each move it is the same cluster, no write is lost, and no old address is left. */
export const moves: readonly SharingScenario[] = [
  scenario('move/in-use', 'after a shutdown, with workloads, manual edits and a webhook that fails closed', 420, {
    run: async (stage) => moveInUse(stage, await deploy(stage, { workers: 2 })),
  }),
  scenario('move/rolling', 'for the VIP, a master and a worker, while a client writes', 800, {
    run: async (stage) => moveRolling(stage, await deploy(stage, { workers: 2 })),
  }),
  scenario(
    'move/master-lost',
    'while one of three masters does not boot; it rejoins later with its old data',
    360,
    onStandardCluster('external', 'changed', moveWithoutMaster),
  ),
  scenario('move/after-restore', 'after one master was restored alone; the other two boot with the old data', 360, {
    run: async (stage) => moveAfterRestore(stage, await deploy(stage, { masters: 3, workers: 0 })),
  }),
  scenario(
    'move-stacked/power-cut',
    'with stacked etcd, after a power cut under writes, with two masters swapped',
    280,
    onStandardCluster('stacked', 'changed', moveSwapped),
  ),
  scenario(
    'move-stacked/killed',
    'with stacked etcd, whose manifests are JSON; Barque is killed in each step',
    420,
    onStandardCluster('stacked', 'changed', moveKilled),
  ),
];

/** Cuts the power, and boots the nodes in the new network. */
export const relocate = async <C extends Cluster>({ lab, step, signal }: Stage, cluster: C): Promise<C> => ({
  ...cluster,
  nodes: await step(`the nodes boot in ${newNetwork}.0/24`, () => moveLab(lab, { network: newNetwork, signal })),
});

async function runMove({ step, say, budget }: Stage, { operator }: Cluster, args: readonly string[]): Promise<BarqueResult> {
  const ended = await step('barque move', () => expectSuccess(operator.operate(args).ended));
  say(`        moved in ${ended.seconds.toFixed(1)} s`);
  budget('barque move', 1000 * ended.seconds, budgetMs);
  return ended;
}

const objectList = z.object({
  items: z.array(z.looseObject({ kind: z.string(), metadata: z.looseObject({ name: z.string() }) })),
});

async function checkNoOldAddress(
  stage: Stage,
  { operator, nodes, version }: Cluster,
  expected: readonly string[] = [],
): Promise<void> {
  const { lab, check, signal } = stage;
  const kubectl = await kubectlOutside(stage, operator, version);
  // controllers and the kubelets' clean-up of deleted pods need a moment
  const eventually = (what: string, find: () => Promise<readonly string[]>, allowed: readonly string[] = []) =>
    check(what, async () => {
      await until(what, 60, async () => (assert.deepEqual(await find(), allowed), true), signal, 3000);
    });
  const history = ['before', 'commands', 'backups', 'discarded'].map((name) => `--exclude-dir=${name}`).join(' ');
  // containerd copies /etc/hosts for each sandbox, but containers get the kubelet's copy
  const withoutUnusedCopies = `while read -r path; do [ "\${path##*/sandboxes/}" != "$path" ] && ! grep -qsF "$path" ${containerBundles(layout)}/*/config.json || echo "$path"; done`;
  const grep = `grep -rIlFs -D skip ${history} ${oldAddress} /etc /root/.kube /opt/barque /run/flannel /var/lib/barque /var/lib/kubelet | ${withoutUnusedCopies}; :`;
  await eventually('no file on a node names an old address', async () => {
    const found = nodes.map(async ({ name }) =>
      (await onNode(lab, name, grep)).split('\n').flatMap((path) => (path ? `${name} ${path}` : [])),
    );
    return (await Promise.all(found)).flat();
  });
  await check('the API server’s certificate names no old address', async () => {
    const { subjectAltName = '' } = new X509Certificate(await onNode(lab, 'm1', `cat ${layout.kubernetesPki}/apiserver.crt`));
    assert.ok(subjectAltName.includes(movedVip) && !subjectAltName.includes(oldAddress), subjectAltName);
  });
  const types = 'configmaps,daemonsets,deployments,controllerrevisions,endpointslices,nodes,pods';
  const listObjects = async () => {
    const { items } = objectList.parse(JSON.parse(await kubectl(['get', types, '--all-namespaces', '-o', 'json'])));
    return items
      .filter((item) => JSON.stringify(item).includes(oldAddress))
      .map(({ kind, metadata }) => `${kind} ${metadata.name}`);
  };
  await eventually('no system object names an old address', listObjects, expected);
}

async function moveInUse(stage: Stage, deployed: Cluster): Promise<void> {
  const { step, check } = stage;
  const { operator } = deployed;
  const { site, checkSameCluster } = await deploySiteWorkloads(stage, deployed);
  await site.kubectl('create', 'configmap', 'nfs', `--from-literal=server=${oldAddress}200`);
  const [edited, edit] = ['/etc/barque/keepalived/keepalived.conf', '# edited before the move'];
  await onNode(stage.lab, 'm2', `echo '${edit}' >> ${edited}`);
  await step('barque shutdown', () => expectSuccess(operator.operate(['shutdown']).ended));
  const cluster = await relocate(stage, deployed);
  await check('an edit that the move would overwrite stops it', async () => {
    const { problems } = await operator.operate(toNewNetwork).ended;
    assert.deepEqual(
      problems.map(({ code, host, params }) => [code, host, params['path']]),
      [['drift.edit-overwritten', 'm2', edited]],
    );
  });
  const ended = await runMove(stage, cluster, [...toNewNetwork, '--discard-edits']);
  await check('m2 has a copy of the discarded edit', async () => {
    await onNode(stage.lab, 'm2', `grep -rx '${edit}' ${layout.state}/discarded && ! grep -x '${edit}' ${edited}`);
  });
  await check('the site’s object with an old address is listed', async () => {
    assert.match(JSON.stringify(ended.events.at(-1)), /move\.old-objects/);
    assert.equal(
      await readFile(join(operator.workspace, 'exports', 'old-addresses.txt'), 'utf8'),
      `ConfigMap default/nfs: ${oldAddress}200\n`,
    );
  });
  await checkSameCluster();
  await check('status is healthy', async () => {
    await waitForHealthyStatus(stage, operator, 60);
  });
  await checkNoOldAddress(stage, cluster, ['ConfigMap nfs']);
  await verifyVip(stage, cluster);
}

async function moveSwapped(stage: Stage, deployed: Cluster): Promise<void> {
  const { lab, step, check, say, signal } = stage;
  const { operator } = deployed;
  const extraArgs = '/etc/default/kubelet';
  const address = deployed.nodes.find(({ name }) => name === 'm1')?.addresses[0] ?? '';
  await onNode(lab, 'm1', `echo KUBELET_EXTRA_ARGS=--node-ip=${address} >${extraArgs}`);
  const inUse = await startClusterUse(stage, deployed);
  const acknowledged = () => inUse.writer.writes.filter(({ ok }) => ok).length;
  const nodes = await step('the power is cut under writes, and m1 and m2 boot with each other’s address', async () => {
    await until('50 writes', 60, () => Promise.resolve(acknowledged() >= 50 || undefined), signal);
    return moveLab(lab, { network: networks[0], swap: ['m1', 'm2'], signal });
  }).finally(inUse.close);
  const cluster = { ...deployed, nodes };
  await check('status recognises both hosts', async () => {
    const moved = (await readHealth(stage, operator)).findings.filter(({ problem }) => problem.code === 'health.host-moved');
    assert.deepEqual(moved.map(({ problem }) => problem.params['node']).sort(), ['m1', 'm2']);
  });
  const list = join(operator.directory, 'addresses.txt');
  await writeFile(list, `\ufeffaddress\r\n${nodes.map(({ addresses }) => addresses[0]).join('\r\n')}\r\n`);
  await step('the old address in KUBELET_EXTRA_ARGS is refused, and replaced as advised', async () => {
    const { problems } = await operator.operate(['move', list]).ended;
    assert.deepEqual(
      problems.map(({ code, host }) => `${host ?? ''} ${code}`),
      ['m1 move.bound-address'],
    );
    const { path, from, to } = z.record(z.enum(['path', 'from', 'to']), z.string()).parse(problems[0]?.params);
    await onNode(lab, 'm1', `sed -i s/${from}/${to}/ ${path}`);
  });
  await runMove(stage, cluster, ['move', list]);
  await check('no acknowledged write is lost', async () => {
    const lost = await lostWrites(inUse, inUse.masters);
    say(`        ${acknowledged()} acknowledged writes; ${lost.join('; ') || 'none lost'}`);
    assert.deepEqual(lost, []);
  });
  await checkHealthy(stage, cluster, 'after the move', 60);
  await checkNothingToApply(stage, cluster);
  await verifyClusterExternally(stage, cluster);
}

async function moveKilled(stage: Stage, deployed: Cluster): Promise<void> {
  await stage.step('a tool writes etcd’s manifest and the kubelet’s configuration again as JSON', async () => {
    for (const { name } of deployed.nodes.filter(({ role }) => role === 'master'))
      for (const path of [`${layout.staticPods}/etcd.yaml`, layout.kubeletConfig]) {
        const input = JSON.stringify(load(await onNode(stage.lab, name, `cat ${path}`)), null, 2);
        await onNode(stage.lab, name, `cat >${path} && sync`, { input });
      }
  });
  const cluster = await relocate(stage, deployed);
  await runKilledInEachStep(stage, cluster, toNewNetwork);
  await checkHealthy(stage, cluster, 'after the move', 60);
  await checkNoOldAddress(stage, cluster);
  await checkNothingToApply(stage, cluster);
  await verifyClusterExternally(stage, cluster);
}

async function moveWithoutMaster(stage: Stage, deployed: Cluster): Promise<void> {
  const { lab, step, check, signal } = stage;
  const { operator, version } = deployed;
  const kubectl = await kubectlOutside(stage, operator, version);
  const create = (name: string) => kubectl(['create', 'namespace', name, '-o', 'jsonpath={.metadata.uid}']);
  const uids = [await create('before-move')];
  const cluster = await relocate(stage, deployed);
  await step('m3 is off', () => off(lab, 'm3'));
  await step('barque move --skip-unreachable', () =>
    expectSuccess(operator.operate([...toNewNetwork, '--skip-unreachable']).ended),
  );
  uids.push(await step('a namespace is created', () => until('the API at the VIP', 60, () => create('without-m3'), signal)));
  await step('m3 boots with its old data', () => on(lab, 'm3', { signal }));
  await check('status names the master that was left behind', async () => {
    const { findings } = await readHealth(stage, operator);
    assert.ok(findings.some(({ problem }) => problem.code === 'health.master-left-behind' && problem.host === 'm3'));
  });
  await step('barque move, while the cluster runs', () => expectSuccess(operator.operate(['move']).ended));
  await check('m3’s API server has the namespaces from before the move and from its absence', async () => {
    const server = `--server=https://${cluster.nodes.find(({ name }) => name === 'm3')?.addresses[0] ?? ''}:6443`;
    const get = [server, 'get', 'namespace', 'before-move', 'without-m3', '-o', 'jsonpath={.items[*].metadata.uid}'];
    assert.equal(await kubectl(get), uids.join(' '));
  });
  await checkHealthy(stage, cluster, 'after the move', 120);
  await verifyVip(stage, cluster);
}

async function moveAfterRestore(stage: Stage, deployed: Cluster): Promise<void> {
  const { lab, step, check, say } = stage;
  const { operator, version } = deployed;
  await step('barque backup', () => expectSuccess(operator.operate(['backup']).ended));
  const restore = ['restore', await newestBackup(operator), '--confirm', 'lab', '--skip-backup'];
  await step('m2 and m3 lose power', () => Promise.all(['m2', 'm3'].map((name) => off(lab, name))));
  await step('barque restore, on m1 alone', () => expectSuccess(operator.operate(restore).ended));
  const kubectl = await kubectlOutside(stage, operator, version);
  const create = async () => kubectl(['create', 'namespace', 'after-restore', '-o', 'jsonpath={.metadata.uid}']);
  const uid = await step('a namespace is created', () => until('the API at the VIP', 60, create, stage.signal));
  const cluster = await relocate(stage, deployed);
  const { events } = await step('barque move', () => expectSuccess(operator.operate(toNewNetwork).ended));
  for (const event of events)
    if (event.type === 'step-output' && event.step === 'restore-etcd/m1' && /^m\d: /.test(event.line))
      say(`        ${event.line}`);
  await check('the namespace from after the restore is there', async () => {
    assert.equal(await kubectl(['get', 'namespace', 'after-restore', '-o', 'jsonpath={.metadata.uid}']), uid);
  });
  await checkHealthy(stage, cluster, 'after the move', 120);
  await verifyVip(stage, cluster);
}
