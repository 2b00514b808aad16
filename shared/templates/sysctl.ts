import { resolveNetwork } from '../components/chosen.ts';
import type { HostFacts } from '../model/facts.ts';
import type { ClusterSpec } from '../spec/cluster-spec.ts';

/**
 * Kernel settings that Kubernetes' network needs: forwarding between pods and hosts, and bridged traffic seen by iptables, without
 * which services fail on some nodes. https://kubernetes.io/docs/setup/production-environment/container-runtimes/
 */
export const sysctls = [
  { key: 'net.ipv4.ip_forward', value: '1' },
  { key: 'net.bridge.bridge-nf-call-iptables', value: '1' },
  { key: 'net.bridge.bridge-nf-call-ip6tables', value: '1' },
] as const;

/** What dual stack and the CNI need besides `sysctls`. NICs that are created later follow these settings. */
export const networkSysctls = ({ network }: Pick<ClusterSpec, 'network'>): readonly { key: string; value: string }[] => [
  ...(network.dualStack === true ? [{ key: 'net.ipv6.conf.all.forwarding', value: '1' }] : []),
  ...(resolveNetwork(network.plugin).sysctls ?? []),
];

export const requiredSysctls = (spec: Pick<ClusterSpec, 'network'>): readonly { key: string; value: string }[] => [
  ...sysctls,
  ...networkSysctls(spec),
];

/**
 * The minimum limits for containerd, the kubelet and pods. containerd's CRI plugin does not load without inotify instances (128
 * per user by default); log followers use watches; the kubelet may open 1,000,000 files (`maxOpenFiles`).
 */
const minimums = { inotifyInstances: 8192, inotifyWatches: 524_288, files: 1_000_000 } as const;
const keys = {
  inotifyInstances: 'fs.inotify.max_user_instances',
  inotifyWatches: 'fs.inotify.max_user_watches',
  files: 'fs.file-max',
} as const;
const limits = ['inotifyInstances', 'inotifyWatches', 'files'] as const;

/**
 * The sysctls that raise a host's limits to the minimums. A limit that equals its minimum is included, so that the sysctl file
 * stays the same on the next apply. A higher limit was set by an administrator or the system, and is left alone.
 */
export const raisedLimits = ({ limits: current }: Pick<HostFacts, 'limits'>): readonly { key: string; value: string }[] =>
  current === undefined
    ? []
    : limits
        .filter((name) => current[name] <= minimums[name])
        .map((name) => ({ key: keys[name], value: String(minimums[name]) }));

/** A sysctl that only some kernels before 4.x have: those of CentOS 7.4 and later. */
export const mayDetachMounts = '/proc/sys/fs/may_detach_mounts';

/**
 * Without `fs.may_detach_mounts`, containerd cannot remove a container whose mounts another process still has, and pods stay in
 * Terminating. `present` lists the probed paths that exist on the host.
 */
export const oldKernelSysctls = ({
  present = [],
}: Partial<Pick<HostFacts, 'present'>>): readonly { key: string; value: string }[] =>
  present.includes(mayDetachMounts) ? [{ key: 'fs.may_detach_mounts', value: '1' }] : [];

const barqueFileName = '99-zz-barque.conf';

/**
 * The host's files that override Barque's: those with a later name, and /etc/sysctl.conf, which `sysctl -p`, `sysctl --system` and tuned apply
 * last. Kylin V10 turns forwarding off there.
 */
export const laterSysctlFiles = ({ sysctlFiles = [] }: Pick<HostFacts, 'sysctlFiles'>): string[] => [
  ...sysctlFiles.filter((name) => name > barqueFileName).map((name) => `/etc/sysctl.d/${name}`),
  '/etc/sysctl.conf',
];

/** The file that persists the sysctls. Its name comes after 99-sysctl.conf (/etc/sysctl.conf), where a hardened host forbids forwarding. */
export const sysctlFile = (
  host: Pick<HostFacts, 'limits'> & Partial<Pick<HostFacts, 'present'>>,
  extra: readonly { readonly key: string; readonly value: string }[] = [],
) =>
  ({
    path: `/etc/sysctl.d/${barqueFileName}`,
    content: [...sysctls, ...oldKernelSysctls(host), ...raisedLimits(host), ...extra]
      .map(({ key, value }) => `${key} = ${value}\n`)
      .join(''),
  }) as const;

/**
 * Settings that Kubernetes itself changes on a host: the kubelet (setupKernelTunables in
 * pkg/kubelet/cm/container_manager_linux.go) and kube-proxy (route_localnet and conntrack, cmd/kube-proxy/app).
 */
const setByKubernetes = [
  'vm.overcommit_memory',
  'vm.panic_on_oom',
  'kernel.panic',
  'kernel.panic_on_oops',
  'kernel.keys.root_maxkeys',
  'kernel.keys.root_maxbytes',
  'net.ipv4.conf.all.route_localnet',
  'net.netfilter.nf_conntrack_max',
  'net.netfilter.nf_conntrack_tcp_timeout_established',
  'net.netfilter.nf_conntrack_tcp_timeout_close_wait',
] as const;

/** Every kernel setting that a cluster may change on a host. */
export const changedSysctls: readonly string[] = [
  ...sysctls.map(({ key }) => key),
  // the kernel sets it to the opposite of ip_forward whenever that changes
  'net.ipv4.conf.all.accept_redirects',
  'fs.may_detach_mounts',
  ...Object.values(keys),
  ...setByKubernetes,
];
