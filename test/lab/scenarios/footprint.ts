import { onNode } from '../lab.ts';
import type { Stage } from './stage.ts';

/** Paths that change with every login or all the time: logs, login records, timers, sockets. */
const volatile = [
  '/proc',
  '/sys',
  '/dev',
  '/run',
  '/tmp',
  '/var/log',
  '/var/tmp',
  '/var/lib/systemd',
  '/var/lib/private',
  '/var/lib/sudo',
  '/var/lib/NetworkManager',
  // dpkg's daily timer writes here at midnight
  '/var/backups/dpkg.*',
  '/var/backups/alternatives.*',
];

/**
 * Paths that a running cluster changes all the time: data of etcd and containerd, and the kubelet's state of pods and devices.
 */
export const runtimePaths = [
  '/var/lib/etcd',
  '/var/lib/barque/containerd',
  '/var/lib/cni',
  ...['pods', 'pki', 'plugins*', '*state', 'device-plugins', 'pod-resources', 'checkpoints'].map(
    (name) => `/var/lib/kubelet/${name}`,
  ),
];

/** Every file with its type, mode, owner, size and the time of its last change. Reading a file changes none of these. */
const listFilesCommand = (except: readonly string[], format = '%p %y %m %U:%G %s %C@ %l') => {
  const prune = [...volatile, ...except].map((path) => `-path '${path}'`).join(' -o ');
  // the checks measure a new master's disk with a file there that is deleted at once, which leaves only the directory's time
  const varLibWithoutTime = `-path /var/lib -printf '%p %y %m %U:%G\\n'`;
  return `find / /var /data -xdev \\( ${prune} \\) -prune -o ${varLibWithoutTime} -o -printf '${format}\\n' | sort`;
};

/** Units that start and stop by themselves: with a login, on demand, or late in a boot. */
const passingUnits = ['user', 'run-user', 'systemd-hostnamed', 'NetworkManager-dispatcher', 'NetworkManager-wait-online'];

const stateCommands = {
  // an IPv6 address is tentative for some seconds after a boot
  addresses: 'ip -o address show | sed "s/valid_lft.*//; s/ tentative//"; ip route',
  units: `systemctl list-units --type=service,socket,mount --state=active --plain --no-legend | sed 's/ .*//' | grep -vE '^(${passingUnits.join('|')})'`,
  settings: 'uname -n; cat /proc/sys/net/ipv4/ip_forward /proc/swaps; ls -A /var/lib/barque 2>&1 || :',
};

/**
 * Paths that remain after a node is removed: sudo's first-use marker, and the directory that containerd creates for pods that mount
 * the kernel modules, which lab nodes do not have.
 */
const expectedLeftovers = ['/home/ops/.sudo_as_admin_successful', '/usr/lib/modules'];

/**
 * Commands for the state that must be restored when a node is removed: every path, the contents of configuration files, and the
 * node's own sysctls (not those of the lab machine).
 */
const cleanupCommands = {
  files: listFilesCommand(expectedLeftovers, '%p %y %m %U:%G %l'),
  contents:
    'find /etc /root /home /opt /usr/local -xdev -type f ! -name .sudo_as_admin_successful -exec sha256sum {} + | sort -k 2',
  cards: 'ls /sys/class/net',
  mounts: "cut -d' ' -f2 /proc/self/mounts | grep -v ^/run/user/ | sort",
  ipv6: 'ip -6 route | sed "s/ expires.*//"; ip -6 rule',
  policyRouting: 'ip -4 rule; ip -4 route show table all | grep -v "table local"',
  trafficControl: 'tc qdisc show | grep -e clsact -e ingress',
  // iptables keeps its rules in tables of nftables
  filters:
    "{ ipset list -n; nft list tables | grep -vE '^table ip6? (filter|nat|mangle|raw|security)$'; find /sys/fs/bpf; } 2>/dev/null",
  // the iptables programs cannot remove their own tables; an empty one has no effect
  rules: "for f in iptables ip6tables; do $f-save 2>/dev/null | grep -e '^-A' -e '^:.* - '; done",
  kernel: "sysctl -a 2>/dev/null | grep '^net\\.' | grep -v -e nf_conntrack_count -e '\\.stable_secret'",
};

/** The state of a node: one line each for files, addresses, units and settings. */
export type Footprint = ReadonlyMap<string, readonly string[]>;

/** Reads the state of nodes, without the paths in `except`. The difference between two such states is what was changed. */
export const readFootprints = (
  stage: Pick<Stage, 'lab'>,
  nodes: readonly string[],
  except: readonly string[] = [],
): Promise<Map<string, Footprint>> => collect(stage, nodes, { files: listFilesCommand(except), ...stateCommands });

/** Reads all the state that must be restored when a node is removed. */
export const readFullFootprints = (stage: Pick<Stage, 'lab'>, nodes: readonly string[]): Promise<Map<string, Footprint>> =>
  collect(stage, nodes, { ...stateCommands, ...cleanupCommands });

async function collect(
  { lab }: Pick<Stage, 'lab'>,
  nodes: readonly string[],
  commands: Readonly<Record<string, string>>,
): Promise<Map<string, Footprint>> {
  const command = Object.values(commands).join('; echo ----; ');
  const results = nodes.map(async (node) => {
    const parts = (await onNode(lab, node, command)).split('----\n');
    return [node, new Map(Object.keys(commands).map((name, i) => [name, (parts[i] ?? '').trim().split('\n')]))] as const;
  });
  return new Map(await Promise.all(results));
}

/** The changes by node: removed lines (-) and added ones (+). */
export function changesBetween(before: ReadonlyMap<string, Footprint>, after: ReadonlyMap<string, Footprint>): string[] {
  return [...before].flatMap(([node, parts]) =>
    [...parts].flatMap(([name, lines]) => {
      const now = after.get(node)?.get(name) ?? [];
      const [oldLines, newLines] = [new Set(lines), new Set(now)];
      return [
        ...lines.filter((line) => !newLines.has(line)).map((line) => `${node}: - ${line}`),
        ...now.filter((line) => !oldLines.has(line)).map((line) => `${node}: + ${line}`),
      ];
    }),
  );
}

/** A later boot has other units and random kernel settings, and loaded modules add settings of their own. */
export const withoutBootState = (footprints: ReadonlyMap<string, Footprint>): Map<string, Footprint> =>
  new Map(
    [...footprints].map(([node, parts]) => [node, new Map([...parts].filter(([name]) => name !== 'units' && name !== 'kernel'))]),
  );
