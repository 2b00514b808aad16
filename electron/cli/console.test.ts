import { PassThrough } from 'node:stream';
import { afterEach, expect, it, vi } from 'vitest';
import { problem } from '../../shared/problems/problem.ts';
import { openConsole } from './console.ts';
import { jsonLine } from './json-lines.ts';

afterEach(() => vi.restoreAllMocks());

/** Clears the screen, sets the title, hides what follows, and reverses the direction of text. */
const hostile = '\u001b[2J\u001b]0;mine\u0007\u001b[8mroot\u009b31m\u202e';

it('strips control sequences from all output', () => {
  const written: string[] = [];
  for (const stream of [process.stdout, process.stderr])
    vi.spyOn(stream, 'write').mockImplementation((text) => written.push(String(text)) > 0);
  const console = openConsole('en', false, () => undefined);
  console.print(`containerd ${hostile}\n`);
  console.note(hostile);
  console.problems([problem('bundle.manifest-invalid', { path: `/${hostile}`, issues: [hostile] }, { evidence: [hostile] })]);
  vi.restoreAllMocks();
  expect(written.length).toBeGreaterThan(2);
  expect(written.join('')).toContain('containerd root');
  expect(written.join('')).not.toMatch(/[^\P{Cc}\n]|\p{Cf}/u);
});

it('escapes control sequences in JSON without losing them', () => {
  const line = jsonLine({ type: 'note', line: hostile });
  expect(line).toMatch(/^[\x20-\x7e]+\n$/);
  expect(JSON.parse(line)).toEqual({ type: 'note', line: hostile });
});

/** Runs `work` with a fake interactive terminal. */
async function withTerminal(work: (input: PassThrough, prompts: string[]) => Promise<void>): Promise<void> {
  const original = Object.getOwnPropertyDescriptor(process, 'stdin') ?? {};
  const input = Object.assign(new PassThrough(), { setRawMode: () => undefined });
  const prompts: string[] = [];
  Object.defineProperty(process, 'stdin', { configurable: true, value: input });
  vi.spyOn(process.stderr, 'write').mockImplementation((text) => prompts.push(String(text)) > 0);
  try {
    await work(input, prompts);
  } finally {
    Object.defineProperty(process, 'stdin', original);
  }
}

it('reads pasted lines up to an empty one', () =>
  withTerminal(async (input) => {
    const typed = openConsole('en', false, () => undefined).lines('> ', new AbortController().signal);
    input.write('10.0.0.11 m1\n10.0.0.12 m2\n\n');
    expect(await typed).toEqual(['10.0.0.11 m1', '10.0.0.12 m2']);
    // a leftover listener would echo each later answer twice
    expect(input.listenerCount('data')).toBe(0);
  }));

it('shows one prompt at a time, so that each prompt gets its own answer', () =>
  withTerminal(async (input, prompts) => {
    const { signal } = new AbortController();
    const console = openConsole('en', false, () => undefined);
    const [password, trusted] = [console.secret('password of m1', signal), console.confirm('m2 is new', signal)];
    await vi.waitFor(() => expect(prompts.join('')).toContain('password of m1'));
    expect(prompts.join('')).not.toContain('m2 is new');
    input.write('three masts\n');
    expect(await password).toBe('three masts');
    await vi.waitFor(() => expect(prompts.join('')).toContain('m2 is new'));
    input.write('y\n');
    expect(await trusted).toBe(true);
  }));

it('treats end of input as Ctrl-C', () =>
  withTerminal(async (input) => {
    const cancel = new AbortController();
    const answer = openConsole('en', false, () => cancel.abort()).confirm('begin?', cancel.signal);
    input.end();
    await expect(answer).rejects.toThrow();
    expect(cancel.signal.aborted).toBe(true);
  }));
