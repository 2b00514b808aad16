import { Readable } from 'node:stream';
import { problem, ProblemError } from '../../../shared/problems/problem.ts';
import type { HostProcess } from './host-process.ts';
import type { RootStream } from './transport.ts';

/** How many unread bytes are buffered before backpressure is applied. */
const HIGH_WATER_MARK = 256 * 1024;

/**
 * Wraps a running root process as a stream.
 * @param early the output that was already read after the process signalled that it is ready
 * @param stderr returns the tail of stderr so far
 */
export function rootStream(host: string, process: HostProcess, early: Buffer, stderr: () => string): RootStream {
  const { stdin, stdout } = process;
  const endedError = (): ProblemError => {
    const lost = process.lostBecause();
    return new ProblemError(lost ?? problem('root.shell-ended', { exit }, { host }));
  };
  let exit = 'input closed';
  let hasExited = false;
  let hasHungUp = false;
  const pendingWrites = new Set<(error: Error) => void>();

  const hangUp = () => {
    hasHungUp = true;
    stdout.off('data', forward).resume();
    process.hangUp();
  };
  const output = new Readable({
    highWaterMark: HIGH_WATER_MARK,
    read: () => void stdout.resume(),
    destroy: (error, done) => {
      // A reader that stops early does not need the process any more.
      hangUp();
      done(error);
    },
  });
  // The reader gets this error; nobody else has to handle it.
  output.on('error', () => {});
  if (early.length > 0) output.push(early);
  const forward = (chunk: Buffer) => {
    if (!output.push(chunk)) stdout.pause();
  };
  stdout.on('data', forward);
  stdout.once('end', () => {
    if (hasHungUp) return;
    // ssh2 ends the output of a broken connection as if it were complete.
    if (process.lostBecause() === undefined) output.push(null);
    else output.destroy(endedError());
  });

  void process.exited.then(({ code, signal }) => {
    hasExited = true;
    exit = signal ?? (code === null ? 'connection closed' : `exit status ${code}`);
    for (const fail of pendingWrites) fail(endedError());
    if (process.lostBecause() !== undefined && !hasHungUp) output.destroy(endedError());
  });

  return {
    output,
    write: (chunk) =>
      new Promise((resolve, reject) => {
        if (hasExited || stdin.writableEnded || stdin.destroyed) {
          reject(endedError());
          return;
        }
        // ssh2 never calls the callback of a write on a channel that closes.
        pendingWrites.add(reject);
        stdin.write(chunk, (error) => {
          pendingWrites.delete(reject);
          // Node reports success for data that was still waiting when the stream was destroyed.
          if (error || stdin.destroyed) reject(endedError());
          else resolve();
        });
      }),
    end: () => {
      if (!stdin.writableEnded) stdin.end();
    },
    closed: process.closed.then((status) => ({ ...status, stderr: stderr() })),
    destroy: () => {
      if (hasHungUp) return;
      hangUp();
      if (!output.destroyed) output.push(null);
    },
  };
}
