import type { ProblemSamples } from '../../problems/problem.ts';
import { hostPathKinds, podPathKinds, startObstacles } from './paths.ts';

const manifest = '/etc/kubernetes/manifests/kube-scheduler.yaml';
const certificate = { path: '/etc/kubernetes/pki/apiserver.crt', until: '2027-01-31' };

/** Sample parameters for the findings of the health check and the problems of a repair. The codes are released names. */
export const healthSamples = {
  // `user`: the unit or static pod that needs the file
  'drift.file-lost': [
    { path: manifest, how: 'missing', user: 'kube-scheduler' },
    { path: '/etc/barque/crictl.yaml', how: 'empty', user: '' },
    { path: '/etc/kubernetes/pki/sa.key', how: 'corrupt', user: 'kube-apiserver' },
    { path: '/etc/kubernetes/pki/apiserver.key', how: 'mismatched', user: 'kube-apiserver' },
  ],
  'drift.file-edited': [
    { path: '/var/lib/kubelet/config.yaml' },
    { path: '/var/lib/kubelet/config.yaml', unloadedBy: 'kubelet.service' },
  ],
  'drift.manifest-copy': [{ path: `${manifest}.bak`, pod: 'kube-scheduler' }],
  'drift.manifest-foreign': [{ path: '/etc/kubernetes/manifests/agent.yaml' }],
  'drift.unit-stopped': ['kubelet.service', 'barque-etcd.service', 'barque-backup.timer'].map((unit) => ({
    unit,
    state: 'inactive',
  })),
  'drift.unit-disabled': [{ unit: 'kubelet.service', state: 'disabled' }],
  'drift.no-baseline': [{ hosts: ['m1', 'w1'] }],
  'drift.edit-overwritten': [
    { path: '/var/lib/kubelet/config.yaml' },
    {
      path: '/etc/barque/keepalived/keepalived.conf',
      copy: '/var/lib/barque/discarded/before-update/etc_barque_keepalived_keepalived.conf.3f2a9c1e',
    },
  ],
  // an apply is refused until the cluster is repaired
  'repair.first': [{}],
  'repair.manifest-missing': [{ path: '/etc/kubernetes/manifests/etcd.yaml' }],
  'health.node-maintenance': [{ node: 'w1', findings: ['drift.unit-stopped'] }],
  'health.removal-unfinished': [{ node: 'm3', findings: ['health.etcd-member-damaged'] }],
  'repair.skips-host': [{ reasons: ['health.host-renamed'] }],
  'repair.risks-quorum': [{ what: ['/etc/etcd/etcd.env'] }],
  'repair.needs-bundle': [
    { what: ['/opt/barque/bin/runc'], version: '1.37.3' },
    { what: ['images'], version: '1.37.3', during: 'upgrade' },
  ],
  'repair.restore-unfinished': [{}],
  'repair.keeps-etcd-data': [{ path: '/var/lib/etcd/barque-before-20260131-093005' }],
  'health.not-healthy': [{ count: 2 }],
  'health.host-unreachable': [{ node: 'other' }, { node: 'ready' }],
  'health.login-refused': [{ reason: 'login' }, { reason: 'host-key' }],
  'health.not-observed': [{ what: 'kube-system' }],
  'health.host-emptied': [{}], // the host's disk was wiped
  'health.not-joined': [{}],
  'health.host-renamed': (['now', 'boot'] as const).map((where) => ({ found: 'app-07', expected: 'w1', where })),
  'health.ipv6-address-gone': [[], ['fd00:20::11']].map((found) => ({ expected: 'fd00:10::11', nic: 'eth0', found })),
  'health.address-gone': [{ expected: '10.0.0.21', found: ['10.0.0.77'] }],
  'health.host-moved': [{ node: 'm2', recorded: '10.0.0.12', address: '10.0.0.11' }],
  'health.move-unfinished': [{}],
  'health.master-left-behind': [{}],
  'health.address-dynamic': [{ address: '10.0.0.21' }],
  'health.hosts-entry': [{ name: 'kube-api.internal' }],
  'health.disk-low': [{ path: '/var', free: 2e9, size: 100e9 }],
  'health.disk-read-only': [{ path: '/var' }],
  'health.mount-missing': [{ path: '/var/lib/etcd' }, { path: '/var/lib/etcd', unit: 'var-lib-etcd.mount' }],
  'health.mount-transient': [{ path: '/var/lib/etcd' }],
  'health.clock': [{ seconds: -600 }],
  'health.swap': [{ sources: ['/etc/fstab: /swap.img'] }],
  'health.kernel-off': [{ names: ['net.ipv4.ip_forward'] }], // kernel modules or sysctls are off
  'health.module-unavailable': [{ names: ['br_netfilter'] }],
  'health.sysctl-overridden': [{ path: '/etc/sysctl.conf', keys: ['net.ipv4.ip_forward'] }],
  'health.kubelet-flags': [{ flags: ['--pod-infra-container-image'] }],
  'health.unit-failing': [{ unit: 'kubelet.service' }],
  'health.certificate-expired': [certificate],
  'health.certificate-expiring': [{ ...certificate, count: 9 }],
  'health.authority-rotating': [{}],
  'health.authority-expiring': [{ ...certificate, path: '/etc/kubernetes/pki/ca.crt' }],
  'health.node-not-ready': [{ node: 'w1', reason: 'Kubelet stopped posting node status.' }],
  'health.node-missing': [{ node: 'w1' }],
  'health.node-address': [{ reported: '10.0.0.77', expected: '10.0.0.21' }],
  'health.node-pressure': [{ conditions: ['DiskPressure'] }],
  'health.node-cordoned': [{ node: 'w1', member: 'w1' }, { node: 'w1' }],
  'health.renewal-failed': [{}],
  'health.cluster-state': (['shut-down', 'locked-out', 'split', 'foreign', 'upgrade-paused'] as const).map((state) => ({
    state,
  })),
  'health.etcd-lineages': [
    {
      lineages: ['m1: revision 9120, kube-system 5f0c1d2e', 'm2, m3: revision 8433, kube-system 5f0c1d2e'],
      recorded: 'revision 8007, kube-system 5f0c1d2e',
    },
  ],
  'health.quorum-lost': [{ lost: ['m1', 'm3'], survivors: ['m2'] }],
  'health.masters-returned': [{ hosts: ['m1', 'm3'] }],
  'health.api-down': [{}],
  'health.endpoint-down': [{ address: '10.0.0.5:6443' }],
  'health.vip-split': [{ address: '10.0.0.5', holders: ['m1', 'm2'] }],
  'health.component-down': [{ component: 'kube-scheduler' }],
  'health.etcd-member-down': [{}],
  'health.etcd-member-damaged': [
    { how: 'damaged', quorum: 'kept' },
    { how: 'missing', quorum: 'lost' },
  ],
  'health.etcd-stranger': [{ member: '10.0.0.19', id: '8e9e05c52164694d' }], // an unknown etcd member
  'health.add-on-missing': [{ object: 'daemonset/kube-proxy' }],
  'health.dns-scaled-down': [{}],
  'health.dns-down': [{}],
  'health.services-unreachable': [{ address: '10.96.0.1' }],
  'health.services-not-checked': (['no-route', 'cannot-connect'] as const).map((reason) => ({ reason, hosts: ['w1', 'w2'] })),
  'health.dns-unanswered': [{ address: '10.96.0.10' }],
  'health.dns-one-node': [{ replicas: 2 }, { replicas: 1 }],
  'health.system-pod': ['CrashLoopBackOff', 'ImagePullBackOff'].map((reason) => ({
    namespace: 'kube-system',
    pod: 'kube-proxy-x7k2p',
    reason,
  })),
  'health.daemon-absent': [{ namespace: 'kube-system', daemonSet: 'kube-proxy' }],
  'health.single-point': [{ lacks: ['endpoint', 'scheduler'] }], // the components that would be lost with a master
  'health.few-masters': [{ masters: 1 }],
  'health.balancer-unseen': [{ address: '10.0.0.5' }], // its backends cannot be checked
  'health.backups-off': [{}],
  'health.volumes-not-backed-up': (['absent', 'installed'] as const).map((velero) => ({
    count: 1,
    claims: ['shop/data-db-0'],
    velero,
  })),
  'health.backup-overdue': [{}],
  'health.renewal-off': [{ obstacles: [] }, { obstacles: ['strict'] }],
  'health.path-blocked': hostPathKinds.map((kind) => ({ kind, traffic: 'TCP 6443', from: ['w1', 'w2'], to: ['m2'] })),
  'health.pod-path-broken': podPathKinds.map((kind) => ({ kind, from: ['w1'], to: kind === 'dns' ? [] : ['m2'] })),
  'health.kubelet-not-serving': [{}],
  'health.kubelet-access': [{}],
  'health.proxy-stalled': [{}],
  'health.pods-cannot-start': startObstacles.map((reason) => ({ reason, what: '/opt/barque/bin/runc' })),
  'health.image-missing': [{ image: 'registry.k8s.io/kube-proxy:v1.37.3' }],
  'health.webhook-failing': [{ webhook: 'policy.example.com', kinds: ['Pod'] }],
  'health.no-default-account': [{}],
  'health.permission-lost': [{ user: 'system:kube-scheduler', actions: ['create pods/binding'] }],
  'health.kubelet-renewal-denied': [{}],
  'health.no-leader': [{ component: 'kube-scheduler', seconds: 95 }],
  'health.pods-unserved': (['scheduler', 'kubelet'] as const).map((by) => ({ count: 3, seconds: 240, by })),
  'health.all-tainted': [{ hosts: ['w1'], taints: ['example.com/not-ready'] }],
  'health.api-service-down': [{ name: 'v1beta1.metrics.k8s.io' }],
  'health.account-key-differs': [{ others: ['m1', 'm2'] }],
  'health.not-probed': [
    { probe: 'pod-paths', reason: 'no-pod', hosts: ['w1'] },
    { probe: 'admission', reason: 'denied', hosts: [] },
  ],
} satisfies Partial<ProblemSamples>;
