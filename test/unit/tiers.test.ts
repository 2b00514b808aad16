import { execFile } from 'node:child_process';
import { readdir, readFile } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { promisify } from 'node:util';
import { expect, test } from 'vitest';
import { z } from 'zod';

const root = join(import.meta.dirname, '../..');
const listing = z.array(z.object({ file: z.string(), projectName: z.string() }));
const generated = /^(\.|node_modules$|dist$|coverage$)/;

async function listTestFiles(folder: string): Promise<string[]> {
  const entries = (await readdir(folder, { withFileTypes: true })).filter(({ name }) => !generated.test(name));
  const nested = await Promise.all(
    entries.filter((one) => one.isDirectory()).map(({ name }) => listTestFiles(join(folder, name))),
  );
  return [
    ...entries.filter(({ name }) => /\.test\.[cm]?[jt]sx?$/.test(name)).map(({ name }) => join(folder, name)),
    ...nested.flat(),
  ];
}

test('only isolated tests use vi.mock, because the other Vitest projects share modules between files', async () => {
  const files = (await listTestFiles(root)).filter((file) => !file.endsWith('.isolated.test.ts'));
  const texts = await Promise.all(files.map((file) => readFile(file, 'utf8')));
  expect(files.filter((_, i) => /^vi\.mock\(/m.test(texts[i] ?? ''))).toEqual([]);
});

test('every test file is in exactly one Vitest project, and the quick project includes a deployment', async () => {
  const args = [join(root, 'node_modules/vitest/vitest.mjs'), 'list', '--filesOnly', '--json'];
  const { stdout } = await promisify(execFile)(process.execPath, args, { cwd: root });
  const listed = listing.parse(JSON.parse(stdout));
  expect(listed.map(({ file }) => resolve(file)).sort()).toEqual((await listTestFiles(root)).sort());
  expect(listed.find(({ file }) => file.endsWith('deploy-and-remove.test.ts'))?.projectName).toBe('quick');
});
