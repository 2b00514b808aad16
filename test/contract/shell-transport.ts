import { spawn } from 'node:child_process';
import { problem, ProblemError } from '../../shared/problems/problem.ts';
import type { ExitStatus, RootScript, RootStream, Transport } from '../../electron/engine/ssh/transport.ts';

/** Runs a shell on this machine as the user who runs the tests. Its argv[0] is always `sh`. */
export function shellTransport(shell: string, limit = Infinity): Transport & { readonly open: () => number } {
  const streams = new Set<RootStream>();
  return {
    host: shell,
    open: () => streams.size,
    lost: new Promise(() => undefined),
    close: async () => {
      for (const stream of streams) stream.destroy();
      await Promise.all([...streams].map((stream) => stream.closed));
    },
    startRoot: async (script: RootScript, signal: AbortSignal) => {
      signal.throwIfAborted();
      if (streams.size >= limit) throw new ProblemError(problem('ssh.no-more-sessions', { open: streams.size }));
      const stream = await start(shell, script);
      streams.add(stream);
      void stream.closed.then(() => streams.delete(stream));
      return stream;
    },
  };
}

async function start(shell: string, script: RootScript): Promise<RootStream> {
  const child = spawn(shell, ['-c', script.text], { argv0: 'sh', env: { PATH: process.env['PATH'] ?? '' } });
  const output: AsyncIterator<Buffer> = child.stdout[Symbol.asyncIterator]() as AsyncIterator<Buffer>;
  child.stdin.on('error', () => undefined);
  let stderr = '';
  child.stderr.on('data', (chunk: Buffer) => (stderr += chunk.toString()));
  const closed = new Promise<ExitStatus>((resolve) => child.on('close', (code, signal) => resolve({ code, signal, stderr })));
  const ready = await output.next();
  if (ready.done === true || ready.value.toString() !== `${script.ready}\n`) throw new Error(`not ready: ${stderr}`);
  child.stdin.write(`noise before it begins\n${script.begin}\n`);
  return {
    write: async (chunk) => {
      if (!child.stdin.writable) throw new ProblemError(problem('root.shell-ended', { exit: 'closed' }));
      await Promise.race([new Promise((resolve) => void child.stdin.write(chunk, resolve)), closed]);
    },
    output: { [Symbol.asyncIterator]: () => output },
    end: () => child.stdin.end(),
    closed,
    destroy: () => {
      child.stdin.destroy();
      child.stdout.destroy();
      child.stderr.destroy();
      child.kill('SIGKILL');
    },
  };
}
