import { perform } from '../program/perform.ts';
import type { Host } from '../program/program.ts';
import type { Said } from './said.ts';

const timedOut = 124;

/** Runs a read-only command with a time limit in real seconds, since whoever asked really waits. */
export async function runProgram(
  { machine, cluster, programs, signal }: Host,
  seconds: number,
  argv: readonly string[],
): Promise<Said> {
  const output: Buffer[] = [];
  let errors = '';
  const over = new AbortController();
  const timer = setTimeout(() => over.abort(), seconds * 1000);
  const status = await perform({
    argv,
    machine,
    cluster,
    programs,
    signal: AbortSignal.any([signal, over.signal]),
    print: (text) => void output.push(Buffer.from(text)),
    complain: (text) => void (errors += text),
  });
  clearTimeout(timer);
  return { status: over.signal.aborted ? timedOut : status, output: Buffer.concat(output), errors };
}
