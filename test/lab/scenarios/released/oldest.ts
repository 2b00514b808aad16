import assert from 'node:assert/strict';
import { keepalivedPaths } from '../../../../shared/components/endpoint/keepalived/keepalived.ts';
import { layout } from '../../../../shared/model/layout.ts';
import { findMissingConda, hasKits } from '../../kit/kit.ts';
import { condaForgePath } from '../../kit/recipes.ts';
import { allButForwarding, down, inLab, off, on, onNode } from '../../lab.ts';
import { program } from '../barque.ts';
import { deploy, expectSuccess, prepareLab } from '../deploy.ts';
import { changesBetween, type Footprint } from '../footprint.ts';
import { formatFinding, readHealth } from '../health/status.ts';
import { type Kubectl, kubectlOutside } from '../kubectl.ts';
import { buildRelease, findMissingCommit, releases } from '../releases.ts';
import type { Scenario, Stage } from '../stage.ts';
import { until } from '../until.ts';
import type { Cluster } from '../verify-cluster.ts';
import { assertKubeletEdited, checkConverges, checkRepairs, editKubelet } from './checks.ts';

const [commit, version] = [releases.first, condaForgePath[3]];
const dnsEdit = '# edited by hand';
const dnsPods = ['-n', 'kube-system', 'pods', '--selector', 'k8s-app=kube-dns'];
const dnsRollout = ['-n', 'kube-system', 'rollout', 'status', 'deployment/coredns', '--timeout=120s'];

/** 0.1.0 and the scheduler leave it to chance, and with both pods on one master the cluster is rightly not healthy. */
async function spreadDns(kubectl: Kubectl): Promise<void> {
  const placement = await kubectl(['get', ...dnsPods, '-o', 'jsonpath={.items[0].metadata.name} {.items[*].spec.nodeName}']);
  const [pod = '', node = '', ...otherNodes] = placement.trim().split(' ');
  if (otherNodes.some((other) => other !== node)) return;
  await kubectl(['cordon', node]);
  await kubectl(['-n', 'kube-system', 'delete', 'pod', pod]);
  await kubectl(dnsRollout);
  await kubectl(['uncordon', node]);
}

/** Every line of the files that Barque and kubeadm wrote, except credentials, kubeadm's inputs and the copies of applied objects. */
const readFiles = String.raw`find /etc/barque /etc/etcd /etc/kubernetes/manifests /etc/kubernetes/hardening /etc/systemd/system/kubelet.* \
    /etc/systemd/system/barque-* /etc/sysctl.d /etc/modules-load.d /etc/udev/rules.d /etc/NetworkManager /etc/bash_completion.d /etc/hosts \
    ${layout.kubeletConfig} -type f 2>/dev/null |
  grep -vE '\.(crt|key|pem)$|encryption|^/etc/barque/(manifests/|(kubeadm|control-plane|etcd|kubelet)\.yaml)' |
  xargs grep -H . | grep -viE 'initial.cluster(=|_)'`;
const listTimers = `systemctl list-unit-files --no-legend 'barque-*' | awk '{ print $1, $2 }'`;

async function readState(stage: Stage, { operator, nodes }: Cluster): Promise<Map<string, Footprint>> {
  const kubectl = await kubectlOutside(stage, operator, version);
  const lines = (text: string): string[] => text.split('\n').filter((line) => line.trim() !== '' && !line.includes(dnsEdit));
  const specs = 'jsonpath={range .items[*]}{.metadata.name} {.spec.template.spec}{"\\n"}{end}';
  const data = (namespace: string, name: string, key: string) =>
    kubectl(['-n', namespace, 'get', 'configmap', name, '-o', `go-template={{index .data "${key}"}}`]);
  const workloads = await Promise.all(
    ['kube-system', 'kube-flannel'].map((namespace) => kubectl(['-n', namespace, 'get', 'daemonsets,deployments', '-o', specs])),
  );
  const objects = new Map([
    ['workloads', lines(workloads.join(''))],
    ['flannel', lines(await data('kube-flannel', 'kube-flannel-cfg', 'net-conf.json'))],
    ['coredns', lines(await data('kube-system', 'coredns', 'Corefile'))],
    ['kube-proxy', lines(await data('kube-system', 'kube-proxy', 'config.conf'))],
  ]);
  const readNode = async (name: string): Promise<[string, Footprint]> => [
    name,
    new Map([
      ['files', lines(await onNode(stage.lab, name, readFiles))],
      ['units', lines(await onNode(stage.lab, name, listTimers))],
    ]),
  ];
  return new Map([...(await Promise.all(nodes.map(({ name }) => readNode(name)))), ['cluster', objects]]);
}

async function checkEmptyMemberServesNothing(stage: Stage, { nodes }: Cluster): Promise<void> {
  const { lab, signal } = stage;
  await Promise.all(nodes.filter(({ name }) => name !== 'm1').map(({ name }) => off(lab, name)));
  await onNode(lab, 'm1', 'mv /var/lib/etcd/member /var/lib/etcd-member-lost && sync');
  await off(lab, 'm1');
  await on(lab, 'm1', { signal });
  // the member must have tried to start, and given up
  const hasRefused = `grep -rqE 'cannot fetch cluster info|error validating peerURLs' /var/log/pods/kube-system_etcd-*`;
  await until('etcd refuses to start', 120, () => onNode(lab, 'm1', hasRefused).then(() => true), signal);
  const askApi = `${layout.kubectl} --kubeconfig ${layout.adminConf} --request-timeout=10s get namespaces`;
  await onNode(lab, 'm1', `! test -e /var/lib/etcd/member/wal && ! ${askApi}`);
  const hasChecked = `test -s ${keepalivedPaths.revision}`;
  await until('Keepalived runs its check', 120, () => onNode(lab, 'm1', hasChecked).then(() => true), signal);
  // the older logs are from before the boot
  const log = await onNode(lab, 'm1', 'cat "$(ls -t /var/log/pods/*/keepalived/*.log | head -n 1)"');
  assert.match(log, /entering FAULT state \(tracked file lost/);
  assert.doesNotMatch(log, /Entering MASTER STATE/);
}

async function converge(stage: Stage): Promise<void> {
  const { lab, step, check, signal } = stage;
  const oldProgram = await buildRelease(stage, commit);
  const options = { version, etcd: 'stacked', without: allButForwarding } as const;
  const cluster = await prepareLab(stage, options);
  const { operator } = cluster;
  await step('deployed by 0.1.0', () => expectSuccess(operator.run('apply', { program: oldProgram })));
  const kubectl = await kubectlOutside(stage, operator, version);
  await step('CoreDNS runs on two nodes', () => spreadDns(kubectl));
  // these must not need the records that a later apply writes
  await check('barque certs list', async () => {
    const argv = [program, 'certs', 'list', '-w', operator.workspace, '--secrets', operator.secrets, '--yes'];
    await inLab(lab, [process.execPath, ...argv], { signal });
  });
  await step('barque verify', () => expectSuccess(operator.startInWorkspace('verify').ended));
  await checkRepairs(stage, cluster);
  const readCorefile = () => kubectl(['-n', 'kube-system', 'get', 'configmap', 'coredns', '-o', 'jsonpath={.data.Corefile}']);
  await step('CoreDNS and a kubelet are edited by hand', async () => {
    const patch = JSON.stringify({ data: { Corefile: `${dnsEdit}\n${await readCorefile()}` } });
    await kubectl(['-n', 'kube-system', 'patch', 'configmap', 'coredns', '--patch', patch]);
    await kubectl(['delete', ...dnsPods]);
    await kubectl(dnsRollout);
    await spreadDns(kubectl);
    await editKubelet(stage);
  });
  await check('status names what is outdated, and fails only for a declared risk', async () => {
    const { findings, exitStatus, notCompared } = await readHealth(stage, operator);
    for (const one of findings) stage.progress(`        ${formatFinding(one)}`);
    const found = findings.flatMap(({ problem }) => (problem.code === 'drift.outdated-risk' ? [problem.params['risk']] : []));
    assert.deepEqual([found.toSorted(), exitStatus, notCompared], [['empty-etcd', 'vip-twice'], 1, ['images']]);
  });
  await step('the safe defaults are refused while they would overwrite the kubelet’s edit', async () => {
    const { status, problems } = await operator.with({ flags: ['--allow-restarts'] }).run('apply');
    assert.deepEqual([status, problems.map(({ code, host }) => [code, host])], [2, [['drift.edit-overwritten', 'w1']]]);
    await assertKubeletEdited(stage);
  });
  await step('barque repair --discard-edits', () => expectSuccess(operator.operate(['repair', '--discard-edits']).ended));
  await checkConverges(stage, cluster);
  await check('CoreDNS has kept its edit', async () => assert.ok((await readCorefile()).includes(dnsEdit)));
  const converged = await step('its files and objects are read', () => readState(stage, cluster));
  await check('the first master, booted alone with an empty etcd directory, serves nothing and takes no VIP', () =>
    checkEmptyMemberServesNothing(stage, cluster),
  );
  await down(lab);
  const fresh = await deploy(stage, options);
  await check('the converged cluster equals a new one', async () =>
    assert.deepEqual(changesBetween(await readState(stage, fresh), converged), []),
  );
  await check('nothing is outdated in the new one', async () => {
    const { findings } = await readHealth(stage, fresh.operator);
    assert.deepEqual(findings.filter(({ problem }) => problem.code.startsWith('drift.')).map(formatFinding), []);
  });
}

export const oldestRelease: Scenario = {
  name: 'released/oldest',
  shows:
    'a cluster of 0.1.0 with stacked etcd is repaired, edited, and converged under a writing client; then it equals a new one',
  minutes: 60,
  expectedSeconds: 900,
  lacks: async () => (await findMissingCommit(commit)) ?? findMissingConda(),
  isCached: hasKits(version),
  run: converge,
};
