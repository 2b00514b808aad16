// `npm run dist [-- PACKAGE...]`: the packages that users download, in dist/packages. Without names: all that can be built on this platform.
import { spawnSync } from 'node:child_process';
import { mkdir, readdir, rename, rm, stat } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { formatSize } from '../shared/model/text/size.ts';
import { version } from '../package.json' with { type: 'json' };
import { listFilesRecursively, writeArchive } from './archive.ts';
import { packExecutable } from './executable.ts';
import type { Target } from './node-runtime.ts';
import { type Packed, packApplication } from './packaged.ts';

const out = resolve('dist', 'packages');
const work = join(out, 'work');

/** The installer formats that electron-builder builds, by platform. */
const installers = {
  linux: ['deb', 'rpm', 'AppImage'],
  win32: ['portable', 'nsis'],
  darwin: ['dmg', 'zip'],
} as const;
const { platform } = process;
const targets: readonly string[] =
  platform === 'linux' || platform === 'win32' || platform === 'darwin' ? installers[platform] : [];

let packing: Promise<Packed> | undefined;
/** The packed application, which is the same in every package. */
const application = () =>
  (packing ??= packApplication(join(work, 'desktop'), { runtime: process.env['ELECTRON_OVERRIDE_DIST_PATH'] || undefined }));

/** The tools that linux-package.mjs runs. electron-builder would report a missing one only as a failed process. */
const packagers: Readonly<Record<string, string>> = { deb: 'dpkg-deb', rpm: 'rpmbuild' };

/** Builds the package in a folder of its own, because electron-builder writes other files beside it. */
async function buildInstaller(target: string): Promise<string> {
  const packager = packagers[target];
  if (packager !== undefined && spawnSync(packager, ['--version']).error) throw new Error(`${packager} is not installed`);
  const folder = join(work, target);
  await rm(folder, { recursive: true, force: true });
  await (await application()).pack(target, folder);
  const outputs = (await readdir(folder, { withFileTypes: true })).filter(
    (entry) => entry.isFile() && /^barque/i.test(entry.name),
  );
  const [file] = outputs.filter(({ name }) => !name.endsWith('.blockmap'));
  if (file === undefined) throw new Error('electron-builder made no package');
  await rename(join(folder, file.name), join(out, file.name));
  return join(out, file.name);
}

/** Archives the packed application, for systems without a native package. */
async function buildArchive(): Promise<string> {
  const { folder } = await application();
  return await writeArchive(`barque-desktop-${version}-linux-${process.arch}`, folder, await listFilesRecursively(folder), out);
}

/** Only macOS has the tool that signs its executables, and Windows keeps no file modes for the others. */
const executables: readonly Target[] = [
  ...(platform === 'win32' ? [] : (['linux-x64', 'linux-arm64'] as const)),
  'windows-x64',
  ...(platform === 'darwin' ? (['macos-x64', 'macos-arm64'] as const) : []),
];

const packages: Readonly<Record<string, () => Promise<string>>> = {
  ...Object.fromEntries(executables.map((target) => [`barque-${target}`, () => packExecutable(target, out)])),
  ...(platform === 'linux' && { 'desktop-tar.gz': buildArchive }),
  ...Object.fromEntries(targets.map((target) => [`desktop-${target}`, () => buildInstaller(target)])),
};

/** Extracts the cause of a failure from electron-builder's output. */
function failureReason(error: unknown): string {
  const { stdout = '', stderr = '' } = error instanceof Error ? Object.fromEntries(Object.entries(error)) : {};
  const output = `${String(stdout)}\n${String(stderr)}\n${String(error)}`;
  const lines = output.split('\n').filter((line) => line.trim() !== '');
  const reason = (lines.find((line) => line.includes('⨯')) ?? lines.at(-1) ?? '')
    .replace(/^.*⨯\s*|\s+(failedTask|stackTrace)=.*$/g, '')
    .trim();
  const offline = /ENOTFOUND|ECONNREFUSED|ETIMEDOUT|EAI_AGAIN/.test(reason);
  return offline
    ? `${reason} (electron-builder downloads its tools, and Electron unless ELECTRON_OVERRIDE_DIST_PATH names one)`
    : reason;
}

const requested = process.argv.slice(2);
const unknown = requested.filter((name) => !(name in packages));
if (unknown.length > 0) {
  console.error(`No package ${unknown.join(', ')} on this platform. There are: ${Object.keys(packages).join(', ')}`);
  process.exit(64);
}
await mkdir(out, { recursive: true });
let builtCount = 0;
for (const [name, buildPackage] of Object.entries(packages)) {
  if (requested.length > 0 && !requested.includes(name)) continue;
  try {
    const path = await buildPackage();
    console.log(`made      ${name.padEnd(18)} ${path} (${formatSize((await stat(path)).size)})`);
    builtCount += 1;
  } catch (error) {
    console.error(`not made  ${name.padEnd(18)} ${failureReason(error)}`);
    if (requested.length > 0) process.exitCode = 1;
  }
}
await rm(work, { recursive: true, force: true });
if (builtCount === 0) process.exitCode = 1;
