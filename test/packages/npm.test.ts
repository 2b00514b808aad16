// Barque as an npm package: installed from a tarball and from a git URL, into a project and globally. Needs a registry and a browser.
import { execFile, spawn } from 'node:child_process';
import { existsSync } from 'node:fs';
import { cp, mkdir, mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { promisify } from 'node:util';
import type { Page } from 'playwright';
import { afterAll, beforeAll, describe, expect, onTestFinished, test, vi } from 'vitest';
import { version } from '../../package.json' with { type: 'json' };
import { electronRuntime, startApplication } from '../desktop/application.ts';
import { openScreen } from '../desktop/screen.ts';
import { launchBrowser, newPage } from '../e2e/browser.ts';
import { provideBrowser } from '../e2e/prerequisites.ts';
import { waitUntilServing } from '../e2e/web-process.ts';

const timeout = 10 * 60_000;
const runtime = electronRuntime();
/** As in a user's shell: without the settings that `npm run` passes on. */
const env = Object.fromEntries(Object.entries(process.env).filter(([name]) => !name.startsWith('npm_')));
const run = async (cwd: string, program: string, ...args: string[]): Promise<string> =>
  (await promisify(execFile)(program, args, { cwd, env })).stdout;

let scratch: string;
let clone: string;
let tarball: string;

// a repository with the files of the working tree, so that uncommitted changes are tested too
beforeAll(async () => {
  scratch = await mkdtemp(join(tmpdir(), 'barque-npm-'));
  clone = join(scratch, 'clone');
  const files = (await run('.', 'git', 'ls-files', '-z', '--cached', '--others', '--exclude-standard')).split('\0');
  for (const file of files.filter(existsSync)) await cp(file, join(clone, file));
  await run(clone, 'git', 'init', '--quiet');
  await run(clone, 'git', 'add', '--all', '--force');
  await run(clone, 'git', '-c', 'user.name=test', '-c', 'user.email=test@barque.invalid', 'commit', '--quiet', '-m', 'test');
  tarball = join(clone, (await run(clone, 'npm', 'pack', '--silent')).trim());
}, timeout);
afterAll(() => rm(scratch, { recursive: true, force: true }), timeout);

test('npm pack in a fresh clone builds, and packs only the executables and their licences', async () => {
  const files = (await run(scratch, 'tar', '-tzf', tarball)).trim().replaceAll('package/', '').split('\n');
  expect(files.filter((file) => !/^dist\/(face|desktop|helper)\//.test(file)).sort()).toEqual([
    'LICENSE',
    'README.md',
    'README.zh-CN.md',
    'dist/THIRD-PARTY.txt',
    'dist/barque-desktop.mjs',
    'dist/barque.mjs',
    'dist/hash-thread.mjs',
    'dist/program.js',
    'dist/sbom.json',
    'package.json',
  ]);
  expect(files).toContain('dist/desktop/main.mjs');
  expect(files.filter((file) => file.endsWith('.map'))).toEqual([]);
  expect(await readFile(join(clone, 'dist/THIRD-PARTY.txt'), 'utf8')).toMatch(/^react .*^ssh2 /ms);
});

test('npm ci in a clone builds nothing, and runs no script of a dependency', { timeout }, async () => {
  await rm(join(clone, 'dist'), { recursive: true });
  const output = await run(clone, 'npm', 'ci', '--foreground-scripts');
  expect(output.match(/^> \S+@\S+ \w+$/gm)).toEqual([`> barque@${version} prepare`]);
  expect(existsSync(join(clone, 'dist'))).toBe(false);
});

async function openHandbook(page: Page): Promise<void> {
  await page.getByText('Practise first').first().waitFor();
  await page.getByRole('link', { name: /^Handbook/ }).click();
  await page.locator('.chapter').getByText('What the servers need').first().waitFor();
}

describe.each([
  ['a tarball', 'into a project'],
  ['a tarball', 'globally'],
  ['a git URL', 'into a project'],
  ['a git URL', 'globally'],
])('installed from %s %s', { timeout }, (source, place) => {
  let folder: string;
  const isGlobal = place === 'globally';
  const bin = (name: string) => join(folder, isGlobal ? 'bin' : 'node_modules/.bin', name);
  const start = (name: string, ...args: string[]) =>
    waitUntilServing(
      spawn(bin(name), args, {
        env: { PATH: env['PATH'], BARQUE_HOME: join(folder, 'home'), BARQUE_CONFIG: join(folder, 'config') },
        stdio: ['ignore', 'pipe', 'pipe'],
      }),
    );

  beforeAll(async () => {
    folder = join(scratch, `${source} ${place}`);
    await mkdir(folder);
    await writeFile(join(folder, 'package.json'), '{}');
    const from = source === 'a tarball' ? ['--offline', tarball] : [`git+${pathToFileURL(clone).href}`];
    await run(folder, 'npm', 'install', '--no-audit', ...(isGlobal ? ['--global', '--prefix', folder] : []), ...from);
  }, timeout);

  test('barque runs, and needs no other package', async () => {
    expect(await run(folder, bin('barque'), '--version')).toContain(version);
    const modules = join(folder, isGlobal ? 'lib' : '', 'node_modules');
    expect((await readdir(modules)).filter((name) => !name.startsWith('.'))).toEqual(['barque']);
    expect(await readdir(join(modules, 'barque'))).not.toContain('node_modules');
  });

  test('barque web serves the wizard and the handbook', async () => {
    const web = await start('barque', 'web', '--no-browser');
    onTestFinished(() => web.end('SIGTERM'));
    const browser = await launchBrowser((await provideBrowser()) ?? '');
    onTestFinished(() => browser.close());
    const page = await newPage(browser);
    await page.goto(web.address);
    await openHandbook(page);
  });

  test('barque-desktop falls back to the web UI if there is no display', async () => {
    const web = await start('barque-desktop', '--no-browser');
    await web.end('SIGTERM');
    expect(web.address).toMatch(/^http:\/\/127\.0\.0\.1:/);
  });

  test.skipIf(runtime === undefined)('barque-desktop opens the window (needs an Electron runtime)', async () => {
    const screen = await openScreen();
    if (screen === undefined) throw new Error('neither a screen nor Xvfb here');
    onTestFinished(() => screen.close());
    vi.stubEnv('ELECTRON_OVERRIDE_DIST_PATH', runtime);
    onTestFinished(() => void vi.unstubAllEnvs());
    const folders = { home: join(folder, 'home'), config: join(folder, 'config') };
    const { page, ended, kill } = await startApplication(bin('barque-desktop'), { display: screen.display, ...folders });
    onTestFinished(kill);
    await openHandbook(page);
    await page.close();
    expect(await ended).toBe(0);
  });
});
