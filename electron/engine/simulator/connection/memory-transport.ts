import { PassThrough } from 'node:stream';
import { problem, ProblemError } from '../../../../shared/problems/problem.ts';
import { onAbort } from '../../ssh/abort.ts';
import type { ExitStatus, RootStream, Transport } from '../../ssh/transport.ts';
import { disconnectStatus, serveHelper } from '../helper/serve.ts';
import type { Host } from '../program/program.ts';
import { Input } from '../helper/wire.ts';

/**
 * Connects to a simulated (practice) host in memory, for large numbers of hosts, where SSH handshakes would take too long. The
 * same simulated node helper serves the requests as over SSH.
 * @throws {ProblemError} `ssh.unreachable` if the host has no power, like an SSH connection
 */
export function memoryTransport(name: string, host: Omit<Host, 'signal'>): Transport {
  const connection = { open: true };
  const streams = new Set<RootStream>();
  const { address } = host.machine.config;
  if (!host.machine.isPoweredOn) throw unreachable(name, address);
  return {
    host: name,
    lost: new Promise(() => undefined),
    startRoot: (_script, signal) => {
      signal.throwIfAborted();
      const { isPoweredOn, powerLoss } = host.machine;
      if (!isPoweredOn) return Promise.reject(unreachable(name, address));
      const stream = startShell(name, powerLoss, (input, write, closing) =>
        serveHelper(input, write, { ...host, link: connection, signal: closing }),
      );
      streams.add(stream);
      void stream.closed.then(() => streams.delete(stream));
      return Promise.resolve(stream);
    },
    close: async () => {
      connection.open = false;
      for (const stream of streams) stream.destroy();
      await Promise.all([...streams].map((stream) => stream.closed));
    },
  };
}

const unreachable = (host: string, address: string): ProblemError =>
  new ProblemError(problem('ssh.unreachable', { address, port: 22, reason: 'timeout' }, { host }));

type Serve = (input: Input, write: (text: string) => Promise<void>, signal: AbortSignal) => Promise<number>;

function startShell(name: string, powerLoss: AbortSignal, serve: Serve): RootStream {
  const stdin = new PassThrough();
  const stdout = new PassThrough();
  const closing = new AbortController();
  const shellEnded = () => new ProblemError(problem('root.shell-ended', { exit: 'closed' }, { host: name }));
  for (const stream of [stdin, stdout]) stream.on('error', () => undefined);
  const send = (to: PassThrough, bytes: Buffer | string): Promise<void> =>
    new Promise((resolve, reject) => {
      if (to.destroyed || to.writableEnded) reject(shellEnded());
      else to.write(bytes, (error) => (error ? reject(shellEnded()) : resolve()));
    });
  const closed = serve(new Input(stdin), (text) => send(stdout, text), closing.signal)
    .catch(() => 1)
    .then((status): ExitStatus => {
      stdin.destroy();
      if (status === disconnectStatus) stdout.destroy(shellEnded());
      else stdout.end();
      return { code: status === disconnectStatus ? null : status, signal: null, stderr: '' };
    });
  const destroy = (error?: Error) => {
    closing.abort();
    stdin.destroy();
    stdout.destroy(error);
  };
  const unsubscribe = onAbort(powerLoss, () => destroy(shellEnded()));
  void closed.then(unsubscribe);
  return {
    write: (chunk) => send(stdin, chunk),
    output: stdout,
    end: () => void stdin.end(),
    closed,
    destroy: () => destroy(),
  };
}
