import { execFile, spawn, type ChildProcessByStdio } from 'node:child_process';
import { copyFile, mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import type { Readable } from 'node:stream';
import { promisify } from 'node:util';

const run = promisify(execFile);

/** A Debian chroot with only the essential packages. */
export interface MinimalDebian {
  readonly folder: string;
  /** Installs packages, by name or from files in the chroot, with their dependencies. @throws with apt's output */
  readonly install: (...packages: readonly string[]) => Promise<void>;
  /** Runs a command as root, and returns its output. @throws with its errors */
  readonly asRoot: (...command: readonly string[]) => Promise<string>;
  /** Copies a file into the chroot, and returns its path there. */
  readonly copyIn: (file: string) => Promise<string>;
  /** Starts a program as an ordinary user, without this machine's environment. */
  readonly start: (
    command: readonly [string, ...string[]],
    env?: Readonly<Record<string, string>>,
  ) => ChildProcessByStdio<null, Readable, Readable>;
  /** Writes a wrapper script that starts a binary in the chroot, for tools that take only a path. */
  readonly writeLauncher: (program: string) => Promise<string>;
  readonly close: () => Promise<void>;
}

const user = 'ops';
const mounts = ['proc', 'dev', 'tmp/.X11-unix'];

/** Creates the chroot; needs root and mmdebstrap. */
export async function createMinimalDebian(): Promise<MinimalDebian> {
  const folder = await mkdtemp(join(tmpdir(), 'barque-debian-'));
  await run('mmdebstrap', ['--quiet', '--variant=minbase', 'bookworm', folder], { maxBuffer: 2 ** 26 });
  await copyFile('/etc/resolv.conf', join(folder, 'etc', 'resolv.conf'));
  for (const path of mounts) {
    await mkdir(join(folder, path), { recursive: true });
    await mkdir(join('/', path), { recursive: true });
    // as a slave: otherwise unmounting its submounts would also unmount those of the host
    await run('mount', ['--rbind', '--make-rslave', join('/', path), join(folder, path)]);
  }
  const runInChroot = (command: readonly string[]) => run('chroot', [folder, ...command], { maxBuffer: 2 ** 26 });
  await runInChroot(['useradd', '--create-home', user]);
  const argv = (env: Readonly<Record<string, string>>, command: readonly string[]) => [
    `--userspec=${user}:${user}`,
    folder,
    'env',
    '-i',
    `HOME=/home/${user}`,
    'PATH=/usr/bin:/bin',
    ...Object.entries(env).map(([name, value]) => `${name}=${value}`),
    ...command,
  ];
  const copyIn = async (file: string) => {
    const path = join('/var/tmp', basename(file));
    await copyFile(file, join(folder, path));
    return path;
  };
  return {
    folder,
    copyIn,
    install: async (...packages) => {
      await runInChroot(['apt-get', 'update', '-q']);
      await runInChroot(['apt-get', 'install', '-y', '-q', '--no-install-recommends', ...packages]);
    },
    asRoot: async (...command) => (await runInChroot(command)).stdout,
    start: (command, env = {}) => spawn('chroot', argv(env, command), { stdio: ['ignore', 'pipe', 'pipe'] }),
    writeLauncher: async (program) => {
      const path = join(folder, 'launcher');
      // uses the host's X display
      const command = argv({ DISPLAY: '$DISPLAY' }, [program]).map((word) => `"${word}"`);
      await writeFile(path, `#!/bin/sh\nexec chroot ${command.join(' ')} "$@"\n`, { mode: 0o755 });
      return path;
    },
    close: async () => {
      for (const path of [...mounts].reverse()) await run('umount', ['--recursive', '--lazy', join(folder, path)]);
      await rm(folder, { recursive: true, force: true, maxRetries: 5 });
    },
  };
}
