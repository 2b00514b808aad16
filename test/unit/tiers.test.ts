import { execFile } from 'node:child_process';
import { readdir, readFile } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { promisify } from 'node:util';
import { expect, test } from 'vitest';
import { z } from 'zod';

const root = join(import.meta.dirname, '../..');
const listing = z.array(z.object({ file: z.string(), projectName: z.string() }));
const generated = /^(\.|node_modules$|dist$|coverage$)/;

async function testFilesIn(folder: string): Promise<string[]> {
  const entries = (await readdir(folder, { withFileTypes: true })).filter(({ name }) => !generated.test(name));
  const within = await Promise.all(entries.filter((one) => one.isDirectory()).map(({ name }) => testFilesIn(join(folder, name))));
  return [
    ...entries.filter(({ name }) => /\.test\.[cm]?[jt]sx?$/.test(name)).map(({ name }) => join(folder, name)),
    ...within.flat(),
  ];
}

test('only isolated tests replace modules: the other projects share them between files', async () => {
  const files = (await testFilesIn(root)).filter((file) => !file.endsWith('.isolated.test.ts'));
  const texts = await Promise.all(files.map((file) => readFile(file, 'utf8')));
  expect(files.filter((_, i) => /^vi\.mock\(/m.test(texts[i] ?? ''))).toEqual([]);
});

test('every test file is in exactly one project, and the quick one has a deployment', async () => {
  const args = [join(root, 'node_modules/vitest/vitest.mjs'), 'list', '--filesOnly', '--json'];
  const { stdout } = await promisify(execFile)(process.execPath, args, { cwd: root });
  const listed = listing.parse(JSON.parse(stdout));
  expect(listed.map(({ file }) => resolve(file)).sort()).toEqual((await testFilesIn(root)).sort());
  expect(listed.find(({ file }) => file.endsWith('deploy-and-remove.test.ts'))?.projectName).toBe('quick');
});
