import { mkdtemp, readFile, rm } from 'node:fs/promises';
import { spawn } from 'node:child_process';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { buildExecutable, fuse } from '../../build/executable.ts';
import { waitUntilServing } from './web-process.ts';

const isPossible = process.platform === 'linux' && (await readFile(process.execPath)).includes(fuse);
let folder: string;
beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'barque-executable-'));
});
afterAll(() => rm(folder, { recursive: true, force: true }));

test.skipIf(!isPossible)(
  'the single executable embeds the UI and the node helper script',
  async () => {
    const executable = await buildExecutable(join(folder, 'built'), process.execPath);
    const web = await waitUntilServing(
      spawn(executable, ['web', '--no-browser'], { env: { HOME: folder, PATH: '' }, stdio: ['ignore', 'pipe', 'pipe'] }),
    );
    const page = await fetch(new URL('/', web.address));
    expect(await page.text()).toContain('<title>Barque</title>');
    await web.end('SIGTERM');
    const names: unknown = JSON.parse(await readFile(join(folder, 'built', 'names'), 'utf8'));
    expect(names).toEqual(expect.arrayContaining(['face/index.html', 'hash-thread.mjs', 'helper/main.sh']));
  },
  180_000,
);
