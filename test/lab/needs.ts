import { existsSync } from 'node:fs';
import { run, succeeds } from './command.ts';

/** A prerequisite of the lab on this machine. `package` is its Debian package, if there is one. */
export interface Need {
  readonly what: string;
  /** Whether it is needed for running nodes, for building programs (`kit`), only for virtual machines, or only for arm64 nodes. */
  readonly for: 'nodes' | 'kit' | 'vm' | 'arm64';
  readonly package?: string;
  readonly isMet: () => Promise<boolean>;
}

export const hasCommand = async (name: string): Promise<boolean> => succeeds('sh', ['-c', 'command -v "$0" >/dev/null', name]);

/** The oldest Go version that builds Kubernetes' modules. */
const oldestGo = { major: 1, minor: 26 } as const;
async function isGoRecentEnough(): Promise<boolean> {
  const version = /go(\d+)\.(\d+)/.exec(await run('go', ['env', 'GOVERSION']).catch(() => ''));
  const [major = 0, minor = 0] = version?.slice(1).map(Number) ?? [];
  return major > oldestGo.major || (major === oldestGo.major && minor >= oldestGo.minor);
}

const needs: readonly Need[] = [
  { what: 'Linux', for: 'nodes', isMet: async () => Promise.resolve(process.platform === 'linux') },
  { what: 'root', for: 'nodes', isMet: async () => Promise.resolve(process.getuid?.() === 0) },
  { what: 'LXC', for: 'nodes', package: 'lxc', isMet: async () => hasCommand('lxc-start') },
  { what: 'iproute2', for: 'nodes', package: 'iproute2', isMet: async () => (await hasCommand('ip')) && hasCommand('tc') },
  { what: 'mmdebstrap', for: 'nodes', package: 'mmdebstrap', isMet: async () => hasCommand('mmdebstrap') },
  { what: "OpenSSH's client", for: 'nodes', package: 'openssh-client', isMet: async () => hasCommand('ssh-keygen') },
  { what: 'QEMU', for: 'vm', package: 'qemu-system-x86', isMet: async () => hasCommand('qemu-system-x86_64') },
  { what: 'qemu-img', for: 'vm', package: 'qemu-utils', isMet: async () => hasCommand('qemu-img') },
  { what: 'genisoimage', for: 'vm', package: 'genisoimage', isMet: async () => hasCommand('genisoimage') },
  { what: 'mke2fs', for: 'vm', package: 'e2fsprogs', isMet: async () => hasCommand('mke2fs') },
  { what: 'GRUB', for: 'vm', package: 'grub-pc-bin', isMet: async () => hasCommand('grub-mkimage') },
  { what: 'sfdisk', for: 'vm', package: 'fdisk', isMet: async () => hasCommand('sfdisk') },
  { what: 'QEMU for arm64', for: 'arm64', package: 'qemu-system-arm', isMet: async () => hasCommand('qemu-system-aarch64') },
  { what: "QEMU's user mode", for: 'arm64', package: 'qemu-user-static', isMet: async () => hasCommand('qemu-aarch64-static') },
  { what: 'arch-test', for: 'arm64', package: 'arch-test', isMet: async () => hasCommand('arch-test') },
  {
    what: 'a C compiler for arm64',
    for: 'arm64',
    package: 'gcc-aarch64-linux-gnu',
    isMet: async () => hasCommand('aarch64-linux-gnu-gcc'),
  },
  {
    what: 'the C library for arm64',
    for: 'arm64',
    package: 'libc6-dev-arm64-cross',
    isMet: async () => Promise.resolve(existsSync('/usr/aarch64-linux-gnu/lib/libc.a')),
  },
  { what: 'setfiles', for: 'vm', package: 'policycoreutils', isMet: async () => hasCommand('setfiles') },
  { what: `Go ${oldestGo.major}.${oldestGo.minor} or later`, for: 'kit', isMet: isGoRecentEnough },
  { what: 'a C compiler', for: 'kit', package: 'build-essential', isMet: async () => hasCommand('cc') },
  { what: 'pkg-config', for: 'kit', package: 'pkg-config', isMet: async () => hasCommand('pkg-config') },
  {
    what: "libseccomp's headers",
    for: 'kit',
    package: 'libseccomp-dev',
    isMet: async () => Promise.resolve(existsSync('/usr/include/seccomp.h')),
  },
];

export async function findUnmet(candidates: readonly Need[]): Promise<Need[]> {
  const met = await Promise.all(candidates.map((need) => need.isMet()));
  return candidates.filter((_, i) => !met[i]);
}

/** The prerequisites that are missing on this machine. */
export const findMissingNeeds = (wanted: readonly Need['for'][] = ['nodes', 'kit']): Promise<Need[]> =>
  findUnmet(needs.filter((need) => wanted.includes(need.for)));

/** Installs Debian packages if this process is allowed to; waits for other installations. @throws CommandError of apt */
export async function installPackages(packages: readonly string[], signal?: AbortSignal): Promise<void> {
  if (process.getuid?.() !== 0 || !(await hasCommand('apt-get'))) return;
  const settings = { env: { DEBIAN_FRONTEND: 'noninteractive' }, signal };
  const options = ['-qq', '-y', '-o', 'DPkg::Lock::Timeout=600', '--no-install-recommends', 'install', ...packages];
  if (await succeeds('apt-get', options, settings)) return;
  await run('apt-get', ['-qq', 'update'], settings);
  await run('apt-get', options, settings);
}

/** Installs missing Debian packages if this process is allowed to; returns what is still missing. */
export async function installMissing(missingNeeds: readonly Need[], signal?: AbortSignal): Promise<Need[]> {
  const packages = missingNeeds.flatMap((need) => need.package ?? []);
  if (!packages.length) return [...missingNeeds];
  await installPackages(packages, signal);
  return await findUnmet(missingNeeds);
}

/** Installs everything for nodes or for the kit. @throws naming what cannot be installed */
export async function installNeeds(wanted: readonly Need['for'][], signal?: AbortSignal): Promise<void> {
  const stillMissing = await installMissing(await findMissingNeeds(wanted), signal);
  if (stillMissing.length) throw new Error(`this machine lacks ${stillMissing.map((need) => need.what).join(', ')}`);
}
