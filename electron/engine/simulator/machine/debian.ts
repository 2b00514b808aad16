import { practiceKernel } from '../../../../shared/bundle/practice/practice.ts';
import type { FileTree } from './file-tree.ts';
import { createHash } from 'node:crypto';

/** The properties of a host that its files show. */
interface HostProperties {
  readonly files: FileTree;
  readonly config: { readonly name: string; readonly memoryKib: number };
  readonly hostname: string;
  readonly swapKib: number;
}

/** Writes the files of a new simulated ("practice") Debian host. */
export function installDebian(host: HostProperties): void {
  const { files, config } = host;
  const directories = [
    '/etc',
    '/etc/systemd/system',
    '/opt',
    '/run/systemd/system',
    '/root',
    '/tmp',
    '/usr/local/bin',
    '/var/lib',
    '/var/log',
  ];
  for (const path of directories) files.makeDirectories(path, 0o755);
  files.addDevice('/dev/null');
  files.write('/etc/hostname', 0o644, `${config.name}\n`);
  files.write(
    '/etc/hosts',
    0o644,
    `127.0.0.1\tlocalhost\n127.0.1.1\t${config.name}\n\n::1\tlocalhost ip6-localhost ip6-loopback\n`,
  );
  files.write('/etc/machine-id', 0o444, `${deriveMachineId(config.name)}\n`);
  files.write('/etc/os-release', 0o644, osRelease);
  files.write('/etc/fstab', 0o644, fstab);
  for (const program of ['/usr/lib/systemd/systemd-timesyncd', '/usr/sbin/chronyd']) files.write(program, 0o755, 'practice\n');
  files.addGenerated('/proc/swaps', () => swaps(host.swapKib));
  files.addGenerated('/proc/sys/kernel/hostname', () => `${host.hostname}\n`);
  files.addGenerated('/proc/sys/kernel/osrelease', () => `${practiceKernel}\n`);
  files.addGenerated('/proc/meminfo', () => meminfo(config.memoryKib));
  files.addGenerated('/proc/loadavg', () => '0.20 0.15 0.10 1/180 4000\n');
  files.addGenerated('/proc/mounts', () => mounts);
  files.addGenerated('/sys/class/dmi/id/product_uuid', () => deriveProductUuid(config.name));
}

const hashName = (name: string): string => createHash('sha256').update(`practice host ${name}`).digest('hex');

/** Ids of a host's system and hardware, derived from its name, so that they are the same after every start. */
const deriveMachineId = (name: string): string => hashName(name).slice(0, 32);
export const deriveMac = (name: string): string => `52:54:00:${(hashName(name).slice(32, 38).match(/../g) ?? []).join(':')}`;
const deriveProductUuid = (name: string): string => {
  const id = hashName(`${name} uuid`);
  return `${id.slice(0, 8)}-${id.slice(8, 12)}-4${id.slice(13, 16)}-a${id.slice(17, 20)}-${id.slice(20, 32)}\n`;
};

/** In KiB. */
export const swapSize = 2_097_148;
/** Kernel settings after a boot, by their paths below /proc/sys. */
export const kernelDefaults: readonly (readonly [string, string])[] = [
  ['fs/file-max', '9223372036854775807'],
  ['fs/inotify/max_user_instances', '128'],
  ['fs/inotify/max_user_watches', '65536'],
  ['kernel/keys/root_maxbytes', '25000000'],
  ['kernel/keys/root_maxkeys', '1000000'],
  ['kernel/ostype', 'Linux'],
  ['kernel/osrelease', practiceKernel],
  ['kernel/panic', '0'],
  ['kernel/panic_on_oops', '0'],
  ['net/ipv4/conf/all/rp_filter', '0'],
  ['net/ipv4/ip_forward', '0'],
  ['net/ipv4/ip_local_port_range', '32768\t60999'],
  ['net/ipv6/conf/all/forwarding', '0'],
  ['vm/overcommit_memory', '0'],
  ['vm/panic_on_oom', '0'],
  ['vm/swappiness', '60'],
];

const osRelease = `PRETTY_NAME="Debian GNU/Linux 12 (bookworm)"
NAME="Debian GNU/Linux"
VERSION_ID="12"
VERSION="12 (bookworm)"
ID=debian
`;
const fstab = `# <file system> <mount point> <type> <options> <dump> <pass>
/dev/vda1 / ext4 errors=remount-ro 0 1
/dev/vda2 none swap sw 0 0
`;
const mounts = `/dev/vda1 / ext4 rw,relatime,errors=remount-ro 0 0
proc /proc proc rw,nosuid,nodev,noexec,relatime 0 0
sysfs /sys sysfs rw,nosuid,nodev,noexec,relatime 0 0
cgroup2 /sys/fs/cgroup cgroup2 rw,nosuid,nodev,noexec,relatime,nsdelegate 0 0
tmpfs /run tmpfs rw,nosuid,nodev,noexec,relatime,size=819200k,mode=755 0 0
`;
const swaps = (kib: number): string =>
  `Filename\t\t\t\tType\t\tSize\t\tUsed\t\tPriority\n${kib > 0 ? `/dev/vda2                               partition\t${kib}\t\t0\t\t-2\n` : ''}`;
const meminfo = (kib: number): string =>
  `MemTotal:       ${kib} kB\nMemFree:        ${Math.floor(kib * 0.8)} kB\nMemAvailable:   ${Math.floor(kib * 0.9)} kB\n`;
