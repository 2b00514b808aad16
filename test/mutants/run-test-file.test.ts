import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { runTestFile } from './run-test-file.ts';

const passing = "test('passes', () => {});";
const noVerdict = { passed: 0, failed: undefined };

test.each([
  ['passes', passing, { passed: 1, failed: undefined }],
  ['has a failing test', `${passing} test('fails', () => expect(1).toBe(2));`, { passed: 0, failed: 'fails' }],
  ['throws while it is loaded', `${passing} throw new Error();`, noVerdict],
  [
    'fails in a later setup',
    `${passing} describe('b', () => { beforeAll(() => { throw new Error(); }); ${passing} });`,
    noVerdict,
  ],
  ['skips every test', "test.skip('skipped', () => {});", noVerdict],
])('only a failed test kills a mutant, and only a passed file lets it survive: a file that %s', async (_, source, expected) => {
  const copy = await mkdtemp(join(tmpdir(), 'barque-mutant-test-'));
  onTestFinished(() => rm(copy, { recursive: true, force: true }));
  await writeFile(join(copy, 'vitest.config.mjs'), 'export default { test: { globals: true } };');
  await writeFile(join(copy, 'one.test.js'), source);
  expect(await runTestFile(copy, 'one.test.js')).toEqual(expected);
});
