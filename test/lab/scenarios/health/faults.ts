import { layout } from '../../../../shared/model/layout.ts';
import type { ProblemCode } from '../../../../shared/problems/problem.ts';
import { password } from '../../lab.ts';
import { etcdctl, type Topology } from '../etcd.ts';

/** A fault of a running cluster. All commands run in a root shell on a node. */
export interface Fault {
  readonly what: string;
  /** The node on which the fault is injected. The finding must name it, unless the fault is cluster-wide (`ofCluster`). */
  readonly on: string;
  readonly ofCluster?: true;
  /** Whether the node must not lead etcd: a newly elected leader sends an empty member its data, and no fault is left. */
  readonly ofFollower?: true;
  /** The command that injects the fault, or the file whose certificate is to expire. */
  readonly plant: string | { readonly expires: string };
  readonly code: ProblemCode;
  readonly params?: Readonly<Record<string, string>>;
  /** A pattern that the finding's evidence must match. */
  readonly evidence?: RegExp;
  /** A command that succeeds once the fault is repaired, independent of Barque. */
  readonly isGone: string;
  /** The manual repair that the finding advises. */
  readonly byHand?: string;
}

/** Faults that are injected and repaired together. */
export interface FaultGroup {
  readonly title: string;
  readonly cure: 'repair' | 'discard-edits' | 'by-hand';
  readonly faults: readonly Fault[];
}

const kubectl = `kubectl --kubeconfig ${layout.adminConf}`;
const crictl = `${layout.bin}/crictl --config ${layout.config}/crictl.yaml`;
const manifest = (pod: string): string => `${layout.staticPods}/${pod}.yaml`;
const pki = layout.kubernetesPki;
const containerd = 'barque-containerd.service';
const kubeletClient = '/var/lib/kubelet/pki/kubelet-client-current.pem';
const restartKubelet = 'systemctl restart --no-block kubelet';
const kill = (name: string): string => `pkill -9 -x ${name} || true`;

/** A deleted or emptied file. Unless it is a credential, the repair must restore the same content. */
function lostFile(on: string, path: string, how: 'missing' | 'empty', then = 'true'): Fault {
  const before = `/var/tmp/before${path.replaceAll('/', '_')}`;
  const isCredential = /\/pki\/(?!ca\.crt|sa\.key)|^\/etc\/kubernetes\/[a-z-]+\.conf$/.test(path);
  return {
    what: `${path} ${how}`,
    on,
    code: 'drift.file-lost',
    params: { path, how },
    plant: `sha256sum ${path} >${before} && ${how === 'missing' ? `rm ${path}` : `: >${path}`} && ${then}`,
    isGone: isCredential ? `test -s ${path}` : `sha256sum -c ${before}`,
  };
}

/** A file that is overwritten with something else. */
const corruptFile = (on: string, path: string, how: 'corrupt' | 'mismatched', command: string): Fault => ({
  what: `${path} ${how}`,
  on,
  code: 'drift.file-lost',
  params: { path, how },
  plant: `${command} >${path} && cp ${path} /var/tmp/corrupt-${on}`,
  isGone: `! cmp /var/tmp/corrupt-${on} ${path}`,
});

const unitFault = (on: string, verb: 'stop' | 'disable', name: string): Fault => ({
  what: `systemctl ${verb} ${name}`,
  on,
  plant: `systemctl ${verb} ${name}`,
  params: { unit: name },
  code: verb === 'stop' ? 'drift.unit-stopped' : 'drift.unit-disabled',
  isGone: `systemctl is-enabled ${name} && systemctl is-active ${name}`,
});

/** The pod keeps running, unless `then` ends it. */
export const deletedImage = (on: string, name: string, then = 'true'): Fault & { readonly plant: string } => ({
  what: `${name}'s image deleted`,
  on,
  code: 'health.image-missing',
  plant: `${crictl} rmi $(${crictl} images | awk '/${name}/ { print $3 }') && ${then}`,
  isGone: `${crictl} images | grep ${name} && pgrep -x ${name}`,
});

const deletedObject = (namespace: string, object: string): Fault => ({
  what: `${object} deleted`,
  on: 'm1',
  ofCluster: true,
  code: 'health.add-on-missing',
  params: { object },
  plant: `${kubectl} -n ${namespace} delete ${object}`,
  isGone: `${kubectl} -n ${namespace} get ${object}`,
});

/** The faults of `health-faults`. A comment names the public report of a fault, if it has one. */
export function faultGroups(topology: Topology): FaultGroup[] {
  const isStacked = topology === 'stacked';
  const damagedMember = (on: string, what: string, change: string): Fault => ({
    what,
    on,
    ofFollower: true,
    code: 'health.etcd-member-damaged',
    plant: `pkill -STOP -x etcd; ${change}; ${kill('etcd')}`,
    isGone: `${etcdctl(topology, 'endpoint', 'health', '--cluster')} && ls -d /var/lib/etcd/member/wal`,
  });
  const corrupt = (path: string, at: number, bytes: number): string =>
    `yes damaged | head -c ${bytes} | dd of=${path} bs=1 seek=${at} conv=notrunc`;
  const repair = (title: string, ...faults: readonly Fault[]): FaultGroup => ({ title, cure: 'repair', faults });
  const rewrite = (command: string): string => `${command} >/var/tmp/etcd.yaml && cp /var/tmp/etcd.yaml ${manifest('etcd')}`;
  const asJson = rewrite(`${kubectl} annotate --local -o json -f ${manifest('etcd')} by=tool`);
  const editedManifests = [
    // the first master's manifest names no other member
    damagedMember('m1', 'no data, and a manifest in JSON', `rm -r /var/lib/etcd/member && ${asJson}`),
    {
      ...damagedMember('m2', 'no write-ahead log, and a truncated manifest', ''),
      // until the kubelet has removed the pod, it may restart the member, which may then get its data from the leader
      plant: `${rewrite(`head -c 200 ${manifest('etcd')}`)} && while pgrep -x etcd; do sleep 1; done && rm -r /var/lib/etcd/member/wal`,
    },
  ].map((fault) => repair(fault.what, fault));
  return [
    repair(
      'static pods',
      lostFile('m2', manifest('keepalived'), 'missing'),
      lostFile('m3', manifest('kube-scheduler'), 'missing'),
      lostFile('m1', manifest('kube-controller-manager'), 'empty'),
      lostFile('m3', `${layout.config}/keepalived/keepalived.conf`, 'empty'),
      // kubernetes/kubeadm#110
      unitFault('w1', 'disable', 'kubelet.service'),
    ),
    repair(
      'kubelets',
      // kubernetes/kubernetes#73779
      lostFile('w1', layout.kubeletConfig, 'empty', restartKubelet),
      lostFile('m2', layout.kubeletFlags, 'missing'),
      unitFault('m3', 'stop', 'kubelet.service'),
      unitFault('m1', 'disable', containerd),
      lostFile('m1', '/etc/sysctl.d/99-zz-barque.conf', 'missing'),
    ),
    repair(
      "the kubelets' credentials",
      // kubernetes/kubernetes#53288, #78758 and #98150
      lostFile('w1', kubeletClient, 'missing', restartKubelet),
      {
        what: "the kubelet's client certificate expired",
        on: 'm2',
        plant: { expires: kubeletClient },
        code: 'health.certificate-expired',
        params: { path: kubeletClient },
        isGone: `${layout.bin}/kubectl --kubeconfig /etc/kubernetes/kubelet.conf get node m2`,
      },
      lostFile('m3', '/etc/kubernetes/kubelet.conf', 'missing', restartKubelet),
      lostFile('m1', '/etc/modules-load.d/barque.conf', 'empty'),
    ),
    repair(
      'containerd, and more of the kubelet',
      // kubernetes/kubernetes#57631
      lostFile('w1', `${pki}/ca.crt`, 'missing', restartKubelet),
      unitFault('m2', 'stop', containerd),
      lostFile('m3', layout.containerdConfig, 'empty'),
      lostFile(
        'm1',
        `${layout.units}/kubelet.service.d/10-kubeadm.conf`,
        'missing',
        `systemctl daemon-reload; ${restartKubelet}`,
      ),
    ),
    repair(
      'no API server is left',
      lostFile('m1', manifest('kube-apiserver'), 'missing'),
      lostFile('m2', `${pki}/apiserver.crt`, 'empty', kill('kube-apiserver')),
      lostFile('m3', `${pki}/sa.key`, 'missing', kill('kube-apiserver')),
      lostFile('m1', layout.adminConf, 'missing'),
    ),
    repair(
      "etcd's write-ahead log, DNS and the kernel",
      // etcd-io/etcd#11220 and #11488
      damagedMember('m2', "etcd's write-ahead log damaged", corrupt('$(ls /var/lib/etcd/member/wal/*.wal | tail -1)', 4096, 512)),
      {
        what: 'CoreDNS scaled to zero',
        on: 'm1',
        ofCluster: true,
        code: 'health.dns-scaled-down',
        plant: `${kubectl} -n kube-system scale deployment coredns --replicas=0`,
        isGone: `${kubectl} -n kube-system wait deployment/coredns --for=jsonpath={.status.readyReplicas}=2`,
      },
      {
        what: 'IP forwarding off',
        on: 'w1',
        code: 'health.kernel-off',
        plant: 'echo 0 >/proc/sys/net/ipv4/ip_forward',
        isGone: 'grep 1 /proc/sys/net/ipv4/ip_forward',
      },
      lostFile('w1', `${layout.bin}/kubelet`, 'missing'),
    ),
    repair(
      "etcd's data directory, kube-proxy and CNI",
      // etcd-io/etcd#2780
      damagedMember('m3', "etcd's data directory emptied", 'rm -r /var/lib/etcd/member'),
      // cloudnativelabs/kube-router#738
      deletedObject('kube-system', 'daemonset/kube-proxy'),
      // containers/podman#4202
      lostFile('w1', '/etc/cni/net.d/10-flannel.conflist', 'missing'),
      lostFile('m1', `${layout.cniBin}/bridge`, 'missing'),
    ),
    repair(
      "etcd's database, CoreDNS and Flannel",
      // etcd-io/etcd#10722 and #11949
      damagedMember('m2', "etcd's database damaged", corrupt('/var/lib/etcd/member/snap/db', 0, 16384)),
      // coredns/deployment#280
      deletedObject('kube-system', 'deployment/coredns'),
      deletedObject('kube-flannel', 'daemonset/kube-flannel-ds'),
    ),
    repair(
      'a stopped member, an image and a Service',
      isStacked ? lostFile('m3', manifest('etcd'), 'missing') : unitFault('m3', 'stop', layout.etcdUnit),
      deletedImage('w1', 'kube-proxy', kill('kube-proxy')),
      deletedImage('m2', 'kube-scheduler'),
      deletedObject('kube-system', 'service/kube-dns'),
      {
        what: "the scheduler's certificate expired",
        on: 'm1',
        plant: { expires: '/etc/kubernetes/scheduler.conf' },
        code: 'health.certificate-expired',
        params: { path: '/etc/kubernetes/scheduler.conf' },
        isGone: `${layout.bin}/kubectl --kubeconfig /etc/kubernetes/scheduler.conf get nodes`,
      },
    ),
    repair(
      'a removed member, and a unit',
      // etcd-io/etcd#10828
      {
        ...damagedMember('m1', "the first master's etcd member removed", ''),
        plant:
          etcdctl(topology, 'member', 'remove', `$(${etcdctl(topology, 'member', 'list')} | grep ' m1,' | cut -d, -f1)`) +
          ' || true',
      },
      lostFile('w1', `${layout.units}/kubelet.service`, 'missing', 'systemctl daemon-reload'),
    ),
    ...(isStacked ? editedManifests : []),
    repair(
      'corrupt keys and configuration',
      corruptFile('m1', `${pki}/sa.key`, 'corrupt', 'head -c 1675 /dev/zero'),
      corruptFile('m2', `${pki}/apiserver.key`, 'mismatched', `cat ${pki}/front-proxy-client.key`),
      corruptFile('m3', layout.containerdConfig, 'corrupt', "echo '[plugins'"),
      corruptFile('w1', layout.kubeletConf, 'corrupt', 'head -c 300 /dev/zero'),
    ),
    { title: 'edits', cure: 'discard-edits', faults: edits },
    { title: 'what only a person can decide', cure: 'by-hand', faults: manualFaults },
    { title: 'lost access', cure: 'by-hand', faults: accessFaults },
  ];
}

const edits: readonly Fault[] = [
  {
    what: 'a copy of a manifest',
    on: 'm1',
    code: 'drift.manifest-copy',
    params: { pod: 'kube-controller-manager' },
    plant: `cp ${manifest('kube-controller-manager')} ${manifest('kube-controller-manager')}.bak`,
    isGone: `! test -e ${manifest('kube-controller-manager')}.bak`,
  },
  {
    what: "the kubelet's configuration edited",
    on: 'w1',
    code: 'drift.file-edited',
    params: { path: layout.kubeletConfig },
    plant: `echo 'podPidsLimit: 4242' >>${layout.kubeletConfig}`,
    isGone: `! grep 4242 ${layout.kubeletConfig} && grep -r 4242 ${layout.state}/discarded`,
  },
  {
    what: 'a host renamed',
    on: 'w1',
    code: 'health.host-renamed',
    params: { found: 'db-07', expected: 'w1' },
    plant: 'hostname db-07 && echo db-07 >/etc/hostname',
    isGone: 'hostname | grep -x w1 && grep -x w1 /etc/hostname',
  },
  {
    what: 'swap in /etc/fstab again',
    on: 'm2',
    code: 'health.swap',
    plant: "echo '/swapfile none swap sw 0 0' >>/etc/fstab",
    isGone: "! grep '^/swapfile' /etc/fstab | grep -v noauto",
  },
  {
    what: 'IP forwarding off at the next boot',
    on: 'm2',
    code: 'health.sysctl-overridden',
    plant: "echo 'net.ipv4.ip_forward = 0' >>/etc/sysctl.conf",
    isGone: "! grep '^net.ipv4.ip_forward *= *0' /etc/sysctl.conf",
  },
  {
    what: 'an unknown flag in a manifest',
    on: 'm3',
    code: 'health.component-down',
    params: { component: 'kube-scheduler' },
    evidence: /unknown flag: --port/,
    plant: `sed -i 's/^    - kube-scheduler$/&\\n    - --port=0/' ${manifest('kube-scheduler')}`,
    isGone: `! grep -e --port=0 ${manifest('kube-scheduler')} && pgrep -x kube-scheduler`,
  },
];

const manualFaults: readonly Fault[] = [
  {
    what: 'a node cordoned',
    on: 'm1',
    code: 'health.node-cordoned',
    plant: `${kubectl} cordon m1`,
    byHand: `${kubectl} uncordon m1`,
    isGone: `! ${kubectl} get node m1 | grep SchedulingDisabled`,
  },
  {
    what: 'a removed flag in KUBELET_EXTRA_ARGS',
    on: 'm2',
    code: 'health.kubelet-flags',
    plant: 'echo KUBELET_EXTRA_ARGS=--pod-infra-container-image=pause >/etc/default/kubelet',
    byHand: 'rm /etc/default/kubelet',
    isGone: '! test -e /etc/default/kubelet',
  },
  {
    what: "etcd's disk not mounted",
    on: 'm3',
    code: 'health.mount-missing',
    params: { path: '/var/lib/etcd' },
    plant: "echo '/dev/vdz /var/lib/etcd ext4 defaults 0 2' >>/etc/fstab",
    byHand: 'sed -i /vdz/d /etc/fstab',
    isGone: '! grep vdz /etc/fstab',
  },
  {
    what: 'a node reports another address',
    on: 'w1',
    code: 'health.node-address',
    params: { reported: '10.77.0.99' },
    plant: `ip address add 10.77.0.99/24 dev eth0 && echo KUBELET_EXTRA_ARGS=--node-ip=10.77.0.99 >/etc/default/kubelet && ${restartKubelet}`,
    byHand: `rm /etc/default/kubelet && ${restartKubelet} && ip address delete 10.77.0.99/24 dev eth0`,
    isGone: '! test -e /etc/default/kubelet',
  },
  {
    what: 'a disk with 2 % free',
    on: 'w1',
    code: 'health.disk-low',
    params: { path: layout.config },
    plant: `cp -a ${layout.config} /var/tmp/config && mount -t tmpfs -o size=50m small ${layout.config} &&
      cp -a /var/tmp/config/. ${layout.config} && fallocate -l 49M ${layout.config}/filler`,
    byHand: `umount ${layout.config} && rm -r /var/tmp/config`,
    isGone: `! test -e ${layout.config}/filler`,
  },
];

const accessFaults: readonly Fault[] = [
  {
    what: 'the SSH password changed',
    on: 'w1',
    code: 'health.login-refused',
    params: { reason: 'login' },
    plant: 'echo ops:another | chpasswd',
    byHand: `echo ops:${password} | chpasswd`,
    isGone: 'true',
  },
];
