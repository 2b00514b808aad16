// What .ci/run starts. Its argument is the number of seconds that have already passed.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { repository } from './results.ts';
import { type Ended, formatResults, runStages, totalCounts } from './stages.ts';

/** How long a stopped command may take to remove its nodes. */
const graceMs = 90_000;

const interrupted = new AbortController();
for (const name of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) process.once(name, () => interrupted.abort());

async function run(args: readonly string[], limitSeconds: number): Promise<Ended> {
  process.stdout.write(`\n== npm run ${args.join(' ')}\n`);
  if (interrupted.signal.aborted) return { status: undefined, output: '' };
  // in a process group of its own, so that a signal reaches all that npm has started
  const child = spawn('npm', ['run', '-s', ...args], { cwd: repository, detached: true, stdio: ['ignore', 'pipe', 'inherit'] });
  let output = '';
  child.stdout.setEncoding('utf8').on('data', (text: string) => {
    process.stdout.write(text);
    output = (output + text).slice(-10_000);
  });
  const signalGroup = (signal: NodeJS.Signals): void => {
    try {
      if (child.pid !== undefined) process.kill(-child.pid, signal);
    } catch {
      // all of them have ended
    }
  };
  const closed = once(child, 'close');
  const stop = new AbortController();
  const abort = () => stop.abort();
  const limit = setTimeout(abort, Math.max(0, limitSeconds * 1000));
  interrupted.signal.addEventListener('abort', abort);
  await Promise.race([once(child, 'exit'), once(stop.signal, 'abort')]);
  clearTimeout(limit);
  interrupted.signal.removeEventListener('abort', abort);
  if (stop.signal.aborted) signalGroup('SIGTERM');
  // a process that was left behind may keep the output open
  await Promise.race([closed, new Promise((resolve) => setTimeout(resolve, stop.signal.aborted ? graceMs : 5000))]);
  signalGroup('SIGKILL');
  child.stdout.destroy();
  return { status: stop.signal.aborted ? undefined : (child.exitCode ?? undefined), output };
}

const elapsedSeconds = (): number => Number(process.argv[2] ?? 0) + process.uptime();
const results = await runStages({ run, elapsedSeconds });
const status = totalCounts(results).failed > 0 ? 1 : 0;
process.stdout.write(`\n${formatResults(results, elapsedSeconds()).join('\n')}\n`, () => process.exit(status));
