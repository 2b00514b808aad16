// `npm run dist [-- PACKAGE...]`: the packages that users download, in dist/packages. Without names: all that can be made on this platform.
import { spawnSync } from 'node:child_process';
import { mkdir, readdir, rename, rm, stat } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { sizeText } from '../shared/model/text/size.ts';
import { version } from '../package.json' with { type: 'json' };
import { filesBelow, writeArchive } from './archive.ts';
import { packExecutable } from './executable.ts';
import type { Target } from './node-runtime.ts';
import { type Packed, packApplication } from './packaged.ts';

const out = resolve('dist', 'packages');
const work = join(out, 'work');

/** What electron-builder makes of the packed application, by platform. */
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

/** What linux-package.mjs runs. electron-builder would report a missing one only as a failed process. */
const packagers: Readonly<Record<string, string>> = { deb: 'dpkg-deb', rpm: 'rpmbuild' };

/** Makes the package in a folder of its own, because electron-builder writes other files beside it. */
async function installer(target: string): Promise<string> {
  const packager = packagers[target];
  if (packager !== undefined && spawnSync(packager, ['--version']).error) throw new Error(`${packager} is not installed`);
  const folder = join(work, target);
  await rm(folder, { recursive: true, force: true });
  await (await application()).pack(target, folder);
  const made = (await readdir(folder, { withFileTypes: true })).filter((entry) => entry.isFile() && /^barque/i.test(entry.name));
  const [file] = made.filter(({ name }) => !name.endsWith('.blockmap'));
  if (file === undefined) throw new Error('electron-builder made no package');
  await rename(join(folder, file.name), join(out, file.name));
  return join(out, file.name);
}

/** The packed application for systems that no package is made for. */
async function archive(): Promise<string> {
  const { folder } = await application();
  return await writeArchive(`barque-desktop-${version}-linux-${process.arch}`, folder, await filesBelow(folder), out);
}

/** Only macOS has the tool that signs its executables, and Windows keeps no file modes for the others. */
const executables: readonly Target[] = [
  ...(platform === 'win32' ? [] : (['linux-x64', 'linux-arm64'] as const)),
  'windows-x64',
  ...(platform === 'darwin' ? (['macos-x64', 'macos-arm64'] as const) : []),
];

const packages: Readonly<Record<string, () => Promise<string>>> = {
  ...Object.fromEntries(executables.map((target) => [`barque-${target}`, () => packExecutable(target, out)])),
  ...(platform === 'linux' && { 'desktop-tar.gz': archive }),
  ...Object.fromEntries(targets.map((target) => [`desktop-${target}`, () => installer(target)])),
};

/** The reason within an error, which electron-builder hides in its output. */
function reasonOf(error: unknown): string {
  const { stdout = '', stderr = '' } = error instanceof Error ? Object.fromEntries(Object.entries(error)) : {};
  const said = `${String(stdout)}\n${String(stderr)}\n${String(error)}`;
  const lines = said.split('\n').filter((line) => line.trim() !== '');
  const reason = (lines.find((line) => line.includes('⨯')) ?? lines.at(-1) ?? '')
    .replace(/^.*⨯\s*|\s+(failedTask|stackTrace)=.*$/g, '')
    .trim();
  const offline = /ENOTFOUND|ECONNREFUSED|ETIMEDOUT|EAI_AGAIN/.test(reason);
  return offline
    ? `${reason} (electron-builder downloads its tools, and Electron unless ELECTRON_OVERRIDE_DIST_PATH names one)`
    : reason;
}

const asked = process.argv.slice(2);
const unknown = asked.filter((name) => !(name in packages));
if (unknown.length > 0) {
  console.error(`No package ${unknown.join(', ')} on this platform. There are: ${Object.keys(packages).join(', ')}`);
  process.exit(64);
}
await mkdir(out, { recursive: true });
let made = 0;
for (const [name, make] of Object.entries(packages)) {
  if (asked.length > 0 && !asked.includes(name)) continue;
  try {
    const path = await make();
    console.log(`made      ${name.padEnd(18)} ${path} (${sizeText((await stat(path)).size)})`);
    made += 1;
  } catch (error) {
    console.error(`not made  ${name.padEnd(18)} ${reasonOf(error)}`);
    if (asked.length > 0) process.exitCode = 1;
  }
}
await rm(work, { recursive: true, force: true });
if (made === 0) process.exitCode = 1;
