import type { ProblemCode } from '../../../../shared/problems/problem.ts';
import { inLab, type Lab, onNode, virtualAddress } from '../../lab.ts';
import type { Cluster } from '../proofs.ts';

export interface Target extends Cluster {
  readonly lab: Lab;
}

/** A fault of a host, as a site may have it. */
export interface Fault {
  readonly fault: string;
  /** The problem that it is told as. */
  readonly code: ProblemCode;
  /** The host in the problem; undefined if it is about several. */
  readonly host?: string;
  readonly plant: (on: Target) => Promise<unknown>;
  readonly mend: (on: Target) => Promise<unknown>;
}

/** A fault that one command causes and another one removes, both as root on the host. */
const by =
  (plant: string, mend: string) =>
  (fault: string, code: ProblemCode, host: string, isAbout: 'host' | 'several' = 'host'): Fault => ({
    fault,
    code,
    ...(isAbout === 'host' && { host }),
    plant: ({ lab }) => onNode(lab, host, plant),
    mend: ({ lab }) => onNode(lab, host, mend),
  });

/** Not by hostname(1), which refuses some names that hosts have. */
const renamed = (name: string, as: string) =>
  by(`printf '${as}' >/proc/sys/kernel/hostname`, `printf ${name} >/proc/sys/kernel/hostname`);
/** Something listens on a port. */
const listening = (kind: 'Stream' | 'Datagram', port: number) =>
  by(
    `systemd-run -q --unit=planted --socket-property=Listen${kind}=${port} /bin/true`,
    'systemctl stop planted.socket; systemctl reset-failed planted.socket planted.service 2>/dev/null || :',
  );
/** A file or a directory. Directories above it that are made for it are removed with it. */
const left = (path: string, make: 'touch' | 'mkdir' = 'touch') =>
  by(
    `top=${path}; while [ ! -e "$(dirname $top)" ]; do top=$(dirname $top); done; echo $top >/root/planted; mkdir -p "$(dirname ${path})" && ${make} ${path}`,
    'rm -rf "$(cat /root/planted)" /root/planted',
  );
/** A card with an address. */
const card = (name: string, address?: string) =>
  by(
    `ip link add ${name} type bridge${address === undefined ? '' : ` && ip address add ${address} dev ${name}`}`,
    `ip link delete ${name}`,
  );
/** A program that answers something else: it comes before the real one in root's PATH. */
const substitute = (program: string, script: string) =>
  by(
    `printf '#!/bin/sh\\n%s\\n' '${script}' >/usr/local/sbin/${program} && chmod +x /usr/local/sbin/${program}`,
    `rm /usr/local/sbin/${program}`,
  );
/** A file of the kernel that says something else. */
const pretended = (path: string, text: string) =>
  by(`printf '${text}' >/run/planted && mount --bind /run/planted ${path}`, `umount ${path}; rm /run/planted`);
const small = (path: string) => by(`mkdir -p ${path} && mount -t tmpfs -o size=100m tmpfs ${path}`, `umount ${path}`);
const dropped = (what: string) => by(`iptables -I INPUT -i eth1 ${what} -j DROP`, `iptables -D INPUT -i eth1 ${what} -j DROP`);

const vip = `${virtualAddress(2)}/24`;
/** For a while nodes remember who had the VIP. */
const forgetAddress = ({ lab, nodes }: Target) =>
  Promise.all(nodes.map(({ name }) => onNode(lab, name, `ip neighbour flush to ${virtualAddress(2)}`)));

export const faults: readonly Fault[] = [
  renamed('w1', 'm1')('two hosts with one name', 'check.hostname-duplicate', 'w1'),
  renamed('w1', 'web_01')('a host name with an underscore', 'check.hostname-invalid', 'w1'),
  renamed('w1', 'localhost')('a host named localhost', 'check.hostname-invalid', 'w1'),
  renamed('w1', 'kubernetes')('a host named like the API', 'check.hostname-taken', 'w1'),
  renamed('w1', 'registry.k8s.io')('a host named like an image registry', 'check.hostname-taken', 'w1'),
  {
    fault: 'a cloned machine: the same machine-id',
    code: 'check.machine-id-duplicate',
    plant: async ({ lab }) => {
      const id = (await onNode(lab, 'm1', 'cat /etc/machine-id')).trim();
      await onNode(lab, 'w1', `echo ${id} >/run/planted && mount --bind /run/planted /etc/machine-id`);
    },
    mend: ({ lab }) => onNode(lab, 'w1', 'umount /etc/machine-id; rm /run/planted'),
  },
  listening('Stream', 6443)('another program on the port of the API server', 'check.port-taken', 'm1'),
  listening('Stream', 2379)('another etcd', 'check.port-taken', 'm2'),
  listening('Stream', 2380)('another program on the port of etcd’s peers', 'check.port-taken', 'm3'),
  listening('Stream', 10250)('another kubelet', 'check.port-taken', 'w1'),
  listening('Stream', 10256)('another kube-proxy', 'check.port-taken', 'w1'),
  listening('Datagram', 8472)('another program on the port of VXLAN', 'check.port-taken', 'w1'),
  left('/etc/kubernetes/admin.conf')('the kubeconfig of an earlier cluster', 'check.leftovers', 'm1'),
  left('/etc/kubernetes/pki/ca.key')('the authority of an earlier cluster', 'check.leftovers', 'm2'),
  left('/var/lib/etcd/member', 'mkdir')('etcd’s data of an earlier cluster', 'check.leftovers', 'm3'),
  left('/var/lib/kubelet/pki', 'mkdir')('the kubelet of an earlier cluster', 'check.leftovers', 'w1'),
  left('/etc/rancher', 'mkdir')('K3s or RKE2', 'check.leftovers', 'w1'),
  left('/etc/k0s', 'mkdir')('k0s', 'check.leftovers', 'w1'),
  left('/etc/cni/net.d/05-calico.conflist')('the configuration of an earlier pod network', 'check.cni-configuration', 'w1'),
  card('cni0')('the bridge of an earlier pod network', 'check.old-cards', 'w1'),
  card('flannel.1')('the tunnel of an earlier pod network', 'check.old-cards', 'm1'),
  card('br9', '10.244.3.1/24')('a network of the host within that of the pods', 'check.network-overlap', 'w1'),
  card('br9', '10.96.7.1/24')('a network of the host within that of the services', 'check.network-overlap', 'w1'),
  {
    ...by(`ip address add ${vip} dev eth1`, `ip address delete ${vip} dev eth1`)(
      'a node that has the VIP',
      'check.vip-on-node',
      'w1',
    ),
    mend: async (on) => {
      await onNode(on.lab, 'w1', `ip address delete ${vip} dev eth1`);
      await forgetAddress(on);
    },
  },
  {
    fault: 'another host that has the VIP',
    code: 'check.vip-taken',
    plant: ({ lab }) => inLab(lab, ['ip', 'address', 'add', vip, 'dev', 'br1']),
    mend: async (on) => {
      await inLab(on.lab, ['ip', 'address', 'delete', vip, 'dev', 'br1']);
      await forgetAddress(on);
    },
  },
  substitute('date', 'exec /bin/date -d "2 hours" "$@"')('a clock that is two hours ahead', 'check.clock', 'w1'),
  substitute('date', 'exec /bin/date -d "-10 seconds" "$@"')('a clock that is ten seconds behind', 'check.clock', 'm2'),
  by('ip link set eth1 mtu 1400', 'ip link set eth1 mtu 1500')('a card with smaller packets', 'check.mtu', 'w1', 'several'),
  dropped('-p icmp -m length --length 1401:')(
    'a tunnel in between that drops full packets',
    'check.large-packets',
    'w1',
    'several',
  ),
  dropped('-p tcp --dport 10250')('a rule that drops TCP', 'check.connections', 'w1', 'several'),
  dropped('-p udp --dport 8472')('a rule that drops VXLAN', 'check.connections', 'm1', 'several'),
  small('/var/lib/barque')('no space for images', 'check.space', 'w1'),
  small('/var/lib/etcd')('no space for etcd', 'check.space', 'm1'),
  pretended('/proc/meminfo', 'MemTotal: 1000000 kB\\n')('too little memory for a master', 'check.memory', 'm1'),
  substitute('nproc', 'echo 1')('one processor for a master', 'check.cpus', 'm2'),
  pretended('/proc/sys/kernel/osrelease', '3.10.0-1160.el7.x86_64\\n')('the kernel of CentOS 7', 'check.kernel', 'w1'),
  substitute('uname', '[ "$1" = -m ] && echo aarch64 || exec /bin/uname "$@"')(
    'a host of another architecture',
    'check.arch',
    'w1',
  ),
  left('/etc/systemd/system/timers.target.wants/nm-cloud-setup.timer')('nm-cloud-setup', 'check.cloud-setup', 'w1'),
  by('chage -E "$(date -d +3days +%F)" root', 'chage -E -1 root')('root expires in three days', 'check.password-expires', 'w1'),
  substitute('getconf', 'echo 65536')('pages of 64 KiB', 'check.page-size', 'w1'),
  by('systemd-run -q --unit=falcon-sensor sleep 600', 'systemctl stop falcon-sensor')(
    'the unit of a security agent',
    'check.security-agent',
    'w1',
  ),
  by('touch /run/fapolicyd.pid', 'rm /run/fapolicyd.pid')('fapolicyd, which lets no new program run', 'check.fapolicyd', 'w1'),
  by('ip address delete 10.78.0.21/24 dev eth1', 'ip address add 10.78.0.21/24 dev eth1')(
    'a card without its address',
    'check.node-address',
    'w1',
  ),
  by('chage -d 0 ops', 'chage -d -1 ops')('a password that has expired', 'ssh.password-expired', 'm2'),
  by(
    "echo 'ops ALL=(ALL) !ALL' >/etc/sudoers.d/zz-planted && chmod 0440 /etc/sudoers.d/zz-planted",
    'rm /etc/sudoers.d/zz-planted',
  )('a login that may not become root', 'root.not-allowed', 'w1'),
];
