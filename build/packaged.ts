import { execFile } from 'node:child_process';
import { mkdir, readFile, rm, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import whole from '../package.json' with { type: 'json' };
import { buildRenderer } from './renderer.ts';
import { buildDesktop } from './programs.ts';
import { writeLegalFiles } from './third-party.ts';

const root = dirname(import.meta.dirname);
const config = join(root, 'build', 'electron-builder.yml');

export interface PackOptions {
  /** The directory of an Electron runtime (its file `version` has the version); if absent, electron-builder downloads the one in package.json. */
  readonly runtime?: string | undefined;
  /** Whether a debugger may be attached to its main process, for tests. */
  readonly inspectable?: boolean;
}

/** An application that electron-builder has packed: a directory that runs as it is. */
export interface Packed {
  readonly folder: string;
  readonly program: string;
  /** Builds a package of it, such as `deb`, in `out`. @throws the errors of electron-builder */
  readonly pack: (target: string, out: string) => Promise<void>;
}

/** Packs the desktop application for this platform into `folder`. @throws the errors of electron-builder */
export async function packApplication(folder: string, { runtime, inspectable = false }: PackOptions = {}): Promise<Packed> {
  const application = join(folder, 'application');
  await rm(folder, { recursive: true, force: true });
  await mkdir(application, { recursive: true });
  await writeFile(join(application, 'package.json'), JSON.stringify(manifest));
  const sources = await Promise.all([
    buildDesktop(join(application, 'dist', 'desktop')),
    buildRenderer(join(application, 'dist', 'face')),
  ]);
  const electronVersion =
    runtime === undefined ? whole.devDependencies.electron : (await readFile(join(runtime, 'version'), 'utf8')).trim();
  const texts = [
    'Its licence is in LICENSE.electron.txt, and those of Chromium and Node.js in it are in LICENSES.chromium.html.',
  ];
  await writeLegalFiles(join(application, 'papers'), sources.flat(), [
    { name: 'electron', version: electronVersion, license: 'MIT', texts },
  ]);
  const settings = {
    ...(runtime === undefined ? {} : { electronDist: runtime }),
    electronVersion,
    'directories.buildResources': join(root, 'build', 'resources'),
    'electronFuses.enableNodeCliInspectArguments': String(inspectable),
  };
  const run = (out: string, args: readonly string[], tools: NodeJS.ProcessEnv = {}) => {
    const overrides = Object.entries({ ...settings, 'directories.output': out }).map(([name, value]) => `-c.${name}=${value}`);
    const options = [...args, '--projectDir', application, '--config', config, '--publish', 'never', ...overrides];
    const env = { ...process.env, ...tools };
    return promisify(execFile)(process.execPath, [builder, ...options], { cwd: application, env, maxBuffer: 2 ** 26 });
  };
  const packed = join(folder, 'packed');
  await run(packed, ['--dir']);
  const [unpacked, ...path] = executablePaths[platform];
  return {
    folder: join(packed, unpacked),
    program: join(packed, unpacked, ...path),
    pack: async (target, out) => {
      const from = join(packed, platform === 'darwin' ? join(unpacked, 'Barque.app') : unpacked);
      const tools = ['deb', 'rpm'].includes(target) ? { CUSTOM_FPM_PATH: join(root, 'build', 'linux-package.mjs') } : {};
      await run(out, ['--prepackaged', from, option, target], tools);
    },
  };
}

const builder = fileURLToPath(import.meta.resolve('electron-builder/cli.js'));
const platform = process.platform === 'darwin' || process.platform === 'win32' ? process.platform : 'linux';
const option = { linux: '--linux', win32: '--win', darwin: '--mac' }[platform];

/** The path of the executable in electron-builder's output, by platform. */
const executablePaths = {
  linux: [process.arch === 'arm64' ? 'linux-arm64-unpacked' : 'linux-unpacked', 'barque-desktop'],
  win32: [process.arch === 'arm64' ? 'win-arm64-unpacked' : 'win-unpacked', 'Barque.exe'],
  darwin: [process.arch === 'arm64' ? 'mac-arm64' : 'mac', 'Barque.app', 'Contents', 'MacOS', 'Barque'],
} as const;

/**
 * The packed manifest. Everything is bundled, so there are no dependencies to search for. electron-builder builds no Debian package without a home
 * page; Barque has none.
 */
const manifest = {
  name: whole.name,
  version: whole.version,
  description: whole.description,
  license: whole.license,
  type: whole.type,
  main: whole.main,
  desktopName: 'barque-desktop.desktop',
  homepage: 'https://barque.invalid',
};
