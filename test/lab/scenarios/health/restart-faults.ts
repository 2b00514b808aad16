import assert from 'node:assert/strict';
import { layout } from '../../../../shared/model/layout.ts';
import type { ProblemCode } from '../../../../shared/problems/problem.ts';
import type { Stage } from '../stage.ts';
import { until } from '../until.ts';
import type { Cluster } from '../verify-cluster.ts';
import { type Command, kubectl } from './broken-paths.ts';
import { runAll } from './plant-paths.ts';
import { checkHealthy, formatFinding, readHealth } from './status.ts';

/** A fault that nothing notices until a restart. */
interface RestartFault {
  readonly what: string;
  /** The public report on GitHub that it follows. */
  readonly report: string;
  readonly plant: readonly Command[];
  /** The finding that must name it, and a text in its parameters or evidence. */
  readonly named: readonly [ProblemCode | RegExp, string];
  readonly restart: Command;
  /** Succeeds once the restart has failed. */
  readonly strikes: Command;
  readonly undo: readonly Command[];
}

interface Workload {
  readonly namespace: string;
  readonly object: string;
  readonly configMap: string;
  /** Selects the pods that are restarted. */
  readonly pods: string;
}

const onWorker = '--field-selector spec.nodeName=w1';
const dns = { namespace: 'kube-system', object: 'deployment/coredns', configMap: 'coredns', pods: '-l k8s-app=kube-dns' };
const proxy = {
  namespace: 'kube-system',
  object: 'daemonset/kube-proxy',
  configMap: 'kube-proxy',
  pods: `-l k8s-app=kube-proxy ${onWorker}`,
};
const flannel = {
  namespace: 'kube-flannel',
  object: 'daemonset/kube-flannel-ds',
  configMap: 'kube-flannel-cfg',
  pods: `-l app=flannel ${onWorker}`,
};

const inNamespace = ({ namespace }: Workload): string => `${kubectl} -n ${namespace}`;
const edit = (workload: Workload, from: string, to: string): Command => [
  'm1',
  `${inNamespace(workload)} get configmap ${workload.configMap} -o yaml | sed 's|${from}|${to}|' | ${inNamespace(workload)} replace -f -`,
];
const deletePods = (workload: Workload): Command => [
  'm1',
  `${inNamespace(workload)} delete pods ${workload.pods} --grace-period=1`,
];
const rollOut = (workload: Workload): Command => [
  'm1',
  `sleep 2; ${inNamespace(workload)} rollout status ${workload.object} --timeout=90s`,
];
const logs = (workload: Workload, pattern: string): Command => [
  'm1',
  `for pod in $(${inNamespace(workload)} get pods ${workload.pods} -o name); do ${inNamespace(workload)} logs $pod; done 2>&1 | grep -E '${pattern}'`,
];

const ofConfigMap = (workload: Workload, from: string, to: string, failure: string) => ({
  plant: [edit(workload, from, to)],
  named: [/^restart\.config-/, to] as const,
  restart: deletePods(workload),
  strikes: logs(workload, failure),
  undo: [edit(workload, to, from), deletePods(workload), rollOut(workload)],
});

/** Changes the resolv.conf that the kubelets give to pods. */
function ofResolver(nodes: readonly string[], text: string, reason: string, failure: string) {
  const file = `$(sed -n 's/^resolvConf: //p' ${layout.kubeletConfig})`;
  return {
    plant: nodes.map((node): Command => [node, `cp ${file} /root/resolv.conf && echo '${text}' >${file}`]),
    named: ['restart.would-fail', reason] as const,
    restart: deletePods(dns),
    strikes: logs(dns, failure),
    undo: [...nodes.map((node): Command => [node, `cat /root/resolv.conf >${file}`]), deletePods(dns), rollOut(dns)],
  };
}

const ofKubelet = (plant: string, undo: string, failure: string) => ({
  plant: [['w1', `journalctl --rotate --vacuum-time=1s; ${plant}`] as const],
  restart: ['w1', 'systemctl daemon-reload; systemctl restart kubelet; true'] as const,
  strikes: ['w1', `journalctl --unit kubelet --no-pager | grep -E '${failure}'`] as const,
  undo: [['w1', `${undo} && systemctl daemon-reload && systemctl reset-failed && systemctl restart kubelet`] as const],
});

function listFaults(nodes: readonly string[]): Record<string, RestartFault> {
  const [checkpoint, dropIn] = ['/var/lib/kubelet/cpu_manager_state', '/etc/systemd/system/kubelet.service.d/20-extra.conf'];
  const encryption = `$(sed -n 's/.*--encryption-provider-config=//p' ${layout.staticPods}/kube-apiserver.yaml)`;
  return {
    corefile: {
      what: 'the Corefile has a typo',
      report: 'coredns/coredns#3783',
      ...ofConfigMap(dns, 'loadbalance', 'loadbalanse', 'Unknown directive'),
    },
    flannel: {
      what: "Flannel's ConfigMap has another network",
      report: 'flannel-io/flannel#1983',
      ...ofConfigMap(flannel, '10.244.0.0/16', '10.224.0.0/16', 'doesn.t contain'),
    },
    proxy: {
      what: "kube-proxy's kubeconfig has a wrong port",
      report: 'kubernetes-sigs/kubespray#3071',
      ...ofConfigMap(proxy, ':6443', ':6444', ''),
      // it logs nothing, and never gets as far as serving its health port
      strikes: ['w1', `[ $(ps -o etimes= -C kube-proxy) -ge 15 ] && ! timeout 1 bash -c '</dev/tcp/127.0.0.1/10256'`],
    },
    loopback: {
      what: "the pods' resolv.conf names 127.0.0.1",
      report: 'coredns/coredns#2391',
      ...ofResolver(nodes, 'nameserver 127.0.0.1', 'loopback', 'plugin/loop: Loop'),
    },
    nameserver: {
      what: "the pods' resolv.conf has no nameserver",
      report: 'coredns/coredns#5952',
      // from Kubernetes 1.38 on, the pod then gets 127.0.0.1
      ...ofResolver(nodes, 'search example.test', 'no-nameserver', 'plugin/forward: no .* found|plugin/loop: Loop'),
    },
    checkpoint: {
      what: "the CPU manager's checkpoint is corrupt",
      report: 'kubernetes/kubernetes#86676',
      named: ['restart.would-fail', checkpoint],
      ...ofKubelet(`truncate -s 20 ${checkpoint}`, `rm ${checkpoint}`, 'could not restore state from checkpoint'),
    },
    executable: {
      what: 'the kubelet is not executable',
      report: 'kubernetes/kops#4974',
      named: ['restart.would-fail', 'not-executable'],
      ...ofKubelet(`chmod 644 ${layout.bin}/kubelet`, `chmod 755 ${layout.bin}/kubelet`, '203/EXEC'),
    },
    'drop-in': {
      what: "a drop-in gives the kubelet's unit a second command",
      report: 'kubernetes/kubeadm#1202',
      named: ['restart.not-loaded', dropIn],
      ...ofKubelet(
        `printf '[Service]\\nExecStart=${layout.bin}/kubelet\\n' >${dropIn}`,
        `rm ${dropIn}`,
        'more than one ExecStart',
      ),
    },
    'cpu-policy': {
      what: 'KUBELET_EXTRA_ARGS changes the CPU manager policy',
      report: 'rancher/rancher#32783',
      named: ['restart.not-loaded', '/etc/default/kubelet'],
      ...ofKubelet(
        `echo 'KUBELET_EXTRA_ARGS=--cpu-manager-policy=static --reserved-cpus=0' >/etc/default/kubelet`,
        'rm /etc/default/kubelet',
        'differs from state checkpoint policy',
      ),
    },
    encryption: {
      what: 'the encryption configuration has a key that is not base64',
      report: 'kelseyhightower/kubernetes-the-hard-way#629',
      plant: [['m2', `cp ${encryption} /root/encryption && sed -i -E 's/(secret"?: *"?)/\\1not-base64-/' ${encryption}`]],
      named: ['restart.not-loaded', 'kube-apiserver'],
      restart: ['m2', 'pkill -9 -x kube-apiserver'],
      strikes: ['m2', `grep -rq 'must be base64 encoded' /var/log/pods/kube-system_kube-apiserver-*`],
      undo: [['m2', `cat /root/encryption >${encryption} && systemctl restart kubelet`]],
    },
  };
}

async function assertNamed(stage: Stage, { operator }: Cluster, { named: [code, text] }: RestartFault): Promise<void> {
  const { findings, reboots, works } = await readHealth(stage, operator);
  const found = findings.filter(({ problem }) => problem.code.match(code) && JSON.stringify(problem).includes(text));
  const all = findings.map(formatFinding).join('\n');
  assert.ok(found.length > 0 && works === 'yes', `works: ${works}\n${all}`);
  const hosts = reboots.filter(({ host }) => found.some((one) => one.hosts?.includes(host)));
  assert.deepEqual([hosts.length > 0, hosts.filter(({ comesBack }) => comesBack === 'yes')], [true, []]);
  stage.say(`        ${found.slice(0, 1).map(formatFinding).join()} ${JSON.stringify(found[0]?.problem.evidence ?? [])}`);
}

/** Plants each fault alone. `barque status` must name it while everything works, and the restart must then fail. */
export async function plantRestartFaults(stage: Stage, cluster: Cluster): Promise<void> {
  const { step, check, signal } = stage;
  const chosen = new RegExp(process.env['BARQUE_LAB_CASES'] ?? '');
  const faults = Object.entries(listFaults(cluster.nodes.map(({ name }) => name))).filter(([name]) => chosen.test(name));
  await checkHealthy(stage, cluster, 'before the faults', 60);
  for (const [name, fault] of faults) {
    await step(`${name}: planted`, () => runAll(stage, fault.plant));
    await check(`${name}: status names that ${fault.what} (${fault.report})`, () => assertNamed(stage, cluster, fault));
    await check(`${name}: the restart fails`, async () => {
      await runAll(stage, [fault.restart]);
      await until('the failure', 60, () => runAll(stage, [fault.strikes]).then(() => true), signal);
    });
    await step(`${name}: undone`, () => runAll(stage, fault.undo));
    await checkHealthy(stage, cluster, `after ${name}`, 150);
  }
  await step('a valid edit of the Corefile is loaded by new pods', () =>
    runAll(stage, [edit(dns, 'ttl 30', 'ttl 20'), ['m1', 'sleep 1'], deletePods(dns), rollOut(dns)]),
  );
  await checkHealthy(stage, cluster, 'with a loaded edit', 60);
}
