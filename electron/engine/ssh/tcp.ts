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

/** The problem that connecting to `to` failed, with this reason or that of the error. */
export function unreachable(to: Endpoint, cause: UnreachableReason | Error, evidence?: readonly string[]): ProblemError {
  const code = cause instanceof Error && 'code' in cause ? String(cause.code) : '';
  const reason = cause instanceof Error ? (reasons[code] ?? 'other') : cause;
  const said = evidence ?? (cause instanceof Error ? [cause.message] : undefined);
  return new ProblemError(
    problem('ssh.unreachable', { address: to.address, port: to.port, reason }, { host: to.name, evidence: said }),
  );
}

type Written = (error?: Error | null) => void;

/**
 * A socket that combines the writes of one event loop turn. SSH writes each packet in three parts, and sending each part
 * separately would cost a system call and a network packet.
 */
class GatheringSocket extends Socket {
  override write(data: Uint8Array | string, ...[encoding, done]: [(BufferEncoding | Written)?, Written?]): boolean {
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
    const socket = new GatheringSocket();
    const fail = (error: Error) => {
      finish();
      socket.destroy();
      reject(error);
    };
    const timer = setTimeout(() => fail(unreachable(to, 'timeout')), timeoutMs);
    const stop = onAbort(signal, fail);
    const finish = () => {
      clearTimeout(timer);
      stop();
      socket.removeAllListeners();
      // An error without a listener would end the process.
      socket.on('error', () => {});
    };
    socket.once('error', (error) => fail(unreachable(to, error)));
    socket.once('connect', () => {
      finish();
      resolve(socket);
    });
    // Requests are small and somebody waits for the answer, so they must not be delayed to fill a segment.
    socket.setNoDelay(true);
    socket.connect({ host: to.address, port: to.port });
    // Node's connect has replaced the method
    Reflect.deleteProperty(socket, 'write');
  });
}
