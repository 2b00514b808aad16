import { Socket } from 'node:net';
import type { UnreachableReason } from '../../../shared/problems/ssh.ts';
import { problem, ProblemError } from '../../../shared/problems/problem.ts';
import { onAbort } from './abort.ts';

/** The SSH address of a host, and its name in the spec. */
export interface Endpoint {
  readonly name: string;
  readonly address: string;
  readonly port: number;
}

const reasons: Record<string, UnreachableReason> = {
  ECONNREFUSED: 'refused',
  EHOSTUNREACH: 'no-route',
  ENETUNREACH: 'no-route',
  EHOSTDOWN: 'no-route',
  ETIMEDOUT: 'timeout',
  ENOTFOUND: 'dns',
  EAI_AGAIN: 'dns',
  ECONNRESET: 'closed',
  EPIPE: 'closed',
};

/** The error for a failed connection to `to`, with the given reason or one derived from the socket error. */
export function unreachable(to: Endpoint, cause: UnreachableReason | Error, evidence?: readonly string[]): ProblemError {
  const code = cause instanceof Error && 'code' in cause ? String(cause.code) : '';
  const reason = cause instanceof Error ? (reasons[code] ?? 'other') : cause;
  const lines = evidence ?? (cause instanceof Error ? [cause.message] : undefined);
  return new ProblemError(
    problem('ssh.unreachable', { address: to.address, port: to.port, reason }, { host: to.name, evidence: lines }),
  );
}

/** Classifies the message with which another host reports a failed connection. */
export function parseFailureReason(message: string): UnreachableReason {
  if (/refused/i.test(message)) return 'refused';
  if (/no route|unreachable/i.test(message)) return 'no-route';
  return /timed? ?out/i.test(message) ? 'timeout' : 'other';
}

type WriteCallback = (error?: Error | null) => void;

/**
 * A socket that combines the writes of one event loop turn. SSH writes each packet in three parts, and sending each part
 * separately would cost a system call and a network packet.
 */
class BatchingSocket extends Socket {
  override write(data: Uint8Array | string, ...[encoding, done]: [(BufferEncoding | WriteCallback)?, WriteCallback?]): boolean {
    if (this.writableCorked === 0) {
      this.cork();
      process.nextTick(() => this.uncork());
    }
    return typeof encoding === 'string' ? super.write(data, encoding, done) : super.write(data, encoding);
  }
}

/**
 * Opens a TCP connection.
 * @throws {ProblemError} `ssh.unreachable`; the signal's reason if it was aborted
 */
export function connectTcp(to: Endpoint, timeoutMs: number, signal: AbortSignal): Promise<Socket> {
  return new Promise((resolve, reject) => {
    const socket = new BatchingSocket();
    const fail = (error: Error) => {
      finish();
      socket.destroy();
      reject(error);
    };
    const timer = setTimeout(() => fail(unreachable(to, 'timeout')), timeoutMs);
    const removeAbortListener = onAbort(signal, fail);
    const finish = () => {
      clearTimeout(timer);
      removeAbortListener();
      socket.removeAllListeners();
      // An error without a listener would end the process.
      socket.on('error', () => {});
    };
    socket.once('error', (error) => fail(unreachable(to, error)));
    socket.once('connect', () => {
      finish();
      resolve(socket);
    });
    // Disable Nagle's algorithm: requests are small and latency matters.
    socket.setNoDelay(true);
    socket.connect({ host: to.address, port: to.port });
    // Node's connect() sets an own `write` property, which would hide the override
    Reflect.deleteProperty(socket, 'write');
  });
}
