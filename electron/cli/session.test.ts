import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { exampleSpec } from '../../shared/spec/example.ts';
import { createWorkspace } from '../engine/workspace/workspace.ts';
import { parseTestArguments } from './arguments.fixture.ts';
import type { Console } from './console.ts';
import { openSession } from './session.ts';

const { signal } = new AbortController();
let folder: string;
beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), 'barque-session-'));
});
afterEach(() => rm(folder, { recursive: true }));

const nonInteractiveConsole: Console = {
  language: 'en',
  interactive: false,
  print: () => undefined,
  note: () => undefined,
  problems: () => undefined,
  warnings: () => undefined,
  confirm: () => Promise.reject(new Error('asked to confirm')),
  secret: () => Promise.reject(new Error('asked for a secret')),
  line: () => Promise.reject(new Error('asked for a line')),
  lines: () => Promise.reject(new Error('asked for lines')),
};

test('the host that Barque itself runs on is taken from --local, never from a value stored in the workspace', async () => {
  const dir = join(folder, 'demo.barque');
  await createWorkspace(dir, 'demo', { spec: exampleSpec('three-masters-one-worker') });
  const intent = { schema: 'barque-intent/v1', bundle: '/media/site.barque', local: 'master-1' };
  await writeFile(join(dir, 'intent.json'), JSON.stringify(intent), { mode: 0o600 });
  const open = async (...argv: string[]) =>
    await openSession(parseTestArguments('status', '-w', dir, ...argv), nonInteractiveConsole, false, signal);
  expect((await open()).connectOptions.local).toBeUndefined();
  expect((await open('--local', 'master-2')).connectOptions.local).toBe('master-2');
});
