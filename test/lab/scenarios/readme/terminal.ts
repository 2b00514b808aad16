import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { stripVTControlCharacters } from 'node:util';

/** The answers to type when the last line on the screen matches. Several answers are used in order, and the last one repeats. */
export type Answers = readonly (readonly [question: RegExp, ...typed: [string, ...string[]]])[];

export interface Terminal {
  /** The beginning of the command that starts the shell, such as `nsenter`. */
  readonly through?: readonly string[];
  readonly cwd: string;
  readonly env: Readonly<Record<string, string>>;
  readonly answers: Answers;
  /** Called with everything that appears. */
  readonly onText: (text: string) => void;
  readonly signal: AbortSignal;
}

/** Types a line into a shell on a terminal, and answers its questions. Returns what appeared. @throws if it fails */
export async function runInTerminal(
  line: string,
  { through = [], cwd, env, answers, onText, signal }: Terminal,
): Promise<string> {
  const [file, ...args] = [...through, 'script', '-qefc', `stty cols 200 rows 50; ${line}`, '/dev/null'];
  const child = spawn(file, args, {
    cwd,
    env: { ...process.env, SHELL: '/bin/sh', ...env },
    stdio: ['pipe', 'pipe', 'inherit'],
    signal,
  });
  const promptCounts = new Map<RegExp, number>();
  let [screen, unanswered] = ['', ''];
  let stuck: NodeJS.Timeout | undefined;
  child.stdout.setEncoding('utf8').on('data', (chunk: string) => {
    onText(chunk);
    screen += chunk;
    unanswered += chunk;
    const last = stripVTControlCharacters(unanswered.slice(unanswered.lastIndexOf('\n') + 1));
    const [question, ...texts] = answers.find(([one]) => one.test(last)) ?? [];
    clearTimeout(stuck);
    // a reworded question would otherwise wait until the scenario's time is over
    if (!question && last.endsWith(': ')) stuck = setTimeout(() => child.kill(), 30_000);
    if (!question) return;
    const promptCount = promptCounts.get(question) ?? 0;
    promptCounts.set(question, promptCount + 1);
    unanswered = '';
    child.stdin.write(`${texts[promptCount] ?? texts.at(-1) ?? ''}\r`);
  });
  await once(child, 'close');
  clearTimeout(stuck);
  const text = stripVTControlCharacters(screen).replaceAll('\r', '');
  assert.equal(child.exitCode, 0, text.split('\n').slice(-50).join('\n'));
  return text;
}
