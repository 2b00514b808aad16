import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { ProblemError } from '../../shared/problems/problem.ts';
import { openVault } from '../engine/use-cases/vault.ts';
import { createWorkspace, type Workspace } from '../engine/workspace/workspace.ts';
import { parseTestArguments } from './arguments.fixture.ts';
import type { Console } from './console.ts';
import { vaultAccess } from './vault.ts';

let dir = '';
let workspace: Workspace;
beforeEach(async () => {
  dir = await mkdtemp(join(tmpdir(), 'barque-open-vault-'));
  workspace = await createWorkspace(join(dir, 'demo.barque'), 'demo', { spec: 'spec' }, { cost: { N: 16, r: 1, p: 1 } });
});
afterEach(() => rm(dir, { recursive: true }));

const signal = new AbortController().signal;
/** Opens the vault with these secrets typed in order; an empty list means that there is no terminal. */
async function openWithInput(typed: readonly string[], ...options: string[]) {
  const unusedAnswers = [...typed];
  const [prompts, warningCodes]: [string[], string[]] = [[], []];
  const console: Console = {
    language: 'en',
    interactive: typed.length > 0,
    print: () => undefined,
    note: () => undefined,
    problems: () => undefined,
    warnings: (findings) => warningCodes.push(...findings.map(({ problem }) => problem.code)),
    confirm: () => Promise.reject(new Error('asked to confirm')),
    secret: (question) => {
      prompts.push(question);
      const answer = unusedAnswers.shift();
      return answer === undefined ? Promise.reject(new Error('asked once too often')) : Promise.resolve(answer);
    },
    line: () => Promise.reject(new Error('asked for a line')),
    lines: () => Promise.reject(new Error('asked for lines')),
  };
  const access = vaultAccess(parseTestArguments('status', '-w', workspace.dir, ...options), console, signal);
  const result = await openVault(workspace, access, signal).then(
    () => workspace.vault.state(),
    (error: unknown) => (error instanceof ProblemError ? error.problems[0].code : String(error)),
  );
  return { result, prompts: prompts.length, warningCodes, unusedAnswers };
}

describe('a new workspace', () => {
  test.each([
    ['typed twice', ['three masts', 'three masts'], 'unlocked', 2],
    ['retyped after a typo', ['three masts', 'three mists', 'three masts', 'three masts'], 'unlocked', 4],
    ['left empty', [''], 'plain', 1],
    ['too short', ['short', 'short'], 'vault.passphrase-short', 2],
  ] as const)('prompts for a vault passphrase on a terminal: %s', async (_, typed, result, prompts) => {
    expect(await openWithInput(typed)).toMatchObject({
      result,
      prompts,
      unusedAnswers: [],
      warningCodes: result === 'plain' ? ['vault.plain'] : [],
    });
  });

  test('is encrypted with a supplied passphrase, without prompting', async () => {
    const file = join(dir, 'passphrase');
    await writeFile(file, 'three masts\n', { mode: 0o600 });
    expect(await openWithInput(['never'], '--passphrase', file)).toMatchObject({
      result: 'unlocked',
      prompts: 0,
      warningCodes: [],
    });
    workspace.vault.lock();
    expect(await openWithInput(['three masts'])).toMatchObject({ result: 'unlocked', prompts: 1 });
  });

  test.each([[[]], [['--yes']]])(
    'stays unencrypted, with a warning, if there is no terminal or prompts are disabled (%j)',
    async (options) => {
      const typed = options.length === 0 ? [] : ['never'];
      expect(await openWithInput(typed, ...options)).toMatchObject({
        result: 'plain',
        prompts: 0,
        warningCodes: ['vault.plain'],
      });
    },
  );
});

test('an existing unencrypted vault causes a warning, but no prompt', async () => {
  await workspace.vault.set('ssh', 'x');
  expect(await openWithInput(['never'])).toMatchObject({ result: 'plain', prompts: 0, warningCodes: ['vault.plain'] });
});

describe('a locked vault', () => {
  beforeEach(async () => {
    await workspace.vault.protect('three masts');
    workspace.vault.lock();
  });
  test.each([
    ['the right one', ['three masts'], 'unlocked'],
    ['a typo, then the right one', ['three mists', 'three masts'], 'unlocked'],
    ['three wrong ones', ['a', 'b', 'c'], 'vault.wrong-passphrase'],
    ['no terminal', [], 'vault.locked'],
  ] as const)('is unlocked with a typed passphrase: %s', async (_, typed, result) => {
    expect(await openWithInput(typed)).toMatchObject({ result, unusedAnswers: [], warningCodes: [] });
  });
});
