// `barque-desktop` of the npm package, and `npm start`: opens the window if there are a screen and Electron, else runs `barque web`.
// It runs in Node.js, from dist/.
import { spawn } from 'node:child_process';
import { copyFileSync, existsSync, mkdirSync, mkdtempSync, readdirSync, rmSync, symlinkSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { basename, dirname, join, resolve } from 'node:path';
import { languageOf } from '../cli/language.ts';

const words = {
  en: {
    noScreen: 'There is no screen here.',
    root: 'Electron has no sandbox as root. To open the window without one, add --no-sandbox.',
    noElectron: `Electron is not installed, or its runtime could not be downloaded. Installing it (npm install -g electron@45) needs Node.js 22.12 or later; this is ${process.versions.node}.`,
    web: 'Barque is served to a browser on this machine.',
  },
  zh: {
    noScreen: '本机没有图形界面。',
    root: '以 root 运行时 Electron 无法使用沙箱。如仍要打开窗口，请加上 --no-sandbox。',
    noElectron: `未安装 Electron，或无法下载其运行时。安装它（npm install -g electron@45）需要 Node.js 22.12 或更高版本，当前为 ${process.versions.node}。`,
    web: '请在本机的浏览器中使用 Barque。',
  },
}[languageOf(undefined, process.env)];

const { env, platform } = process;
const given = process.argv.slice(2);

/** The program of the Electron runtime. The npm package `electron` downloads it when it is first asked. */
function findElectron(): string | undefined {
  const folder = env['ELECTRON_OVERRIDE_DIST_PATH'];
  const name =
    platform === 'darwin' ? 'Electron.app/Contents/MacOS/Electron' : platform === 'win32' ? 'electron.exe' : 'electron';
  try {
    const program: unknown = folder ? resolve(folder, name) : createRequire(import.meta.url)('electron');
    return typeof program === 'string' && existsSync(program) ? program : undefined;
  } catch {
    return undefined;
  }
}

type Command = readonly [program: string, ...args: string[]];

function web(reason?: string): Command {
  if (reason !== undefined) process.stderr.write(`${reason} ${words.web}\n`);
  const options = given.filter((word) => word !== '--web' && word !== '--no-sandbox');
  return [process.execPath, join(import.meta.dirname, 'barque.mjs'), 'web', ...options];
}

function desktop(electron: string): Command {
  const application = dirname(import.meta.dirname);
  const runtime = dirname(electron);
  if (platform !== 'linux' || existsSync(join(runtime, 'resources', 'default_app.asar')))
    return [electron, application, ...given];
  // Without its default application, a runtime starts only resources/app beside its program: give it a temporary folder like that.
  const folder = mkdtempSync(join(tmpdir(), 'barque-desktop-'));
  process.on('exit', () => rmSync(folder, { recursive: true, force: true }));
  for (const name of readdirSync(runtime).filter((one) => one !== 'resources'))
    (name === basename(electron) ? copyFileSync : symlinkSync)(join(runtime, name), join(folder, name));
  mkdirSync(join(folder, 'resources'));
  symlinkSync(application, join(folder, 'resources', 'app'));
  return [join(folder, basename(electron)), ...given];
}

function command(): Command {
  if (given.includes('--web')) return web();
  if (platform === 'linux' && !env['DISPLAY'] && !env['WAYLAND_DISPLAY']) return web(words.noScreen);
  if (platform === 'linux' && process.getuid?.() === 0 && !given.includes('--no-sandbox')) return web(words.root);
  const electron = findElectron();
  return electron === undefined ? web(words.noElectron) : desktop(electron);
}

const [program, ...args] = command();
const child = spawn(program, args, { stdio: 'inherit' });
// Ctrl+C also reaches the child process, which reports its end
process.on('SIGINT', () => undefined).on('SIGTERM', () => child.kill('SIGTERM'));
child.on('exit', (code) => {
  process.exitCode = code ?? 1;
});
