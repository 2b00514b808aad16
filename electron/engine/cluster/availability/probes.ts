import { on } from 'node:events';
import { Agent, request } from 'node:http';
import { type Duplex, PassThrough } from 'node:stream';
import { connect, type SecureContext } from 'node:tls';
import type { Probe } from '../../../../shared/operations/run/availability.ts';
import type { Dial } from '../../ssh/transport.ts';

/** Sends the requests of one probe from one node. */
export interface Prober {
  /** Whether the request succeeded. @throws the errors of the connection; the signal's reason */
  readonly send: (signal: AbortSignal) => Promise<boolean>;
  readonly close?: () => void;
}

/** @param admin the cluster's CA and a client certificate; without them the API cannot be probed */
export function proberOf(probe: Probe, dial: Dial, admin: SecureContext | undefined): Prober | undefined {
  if (probe.kind === 'api') return admin && apiProber(probe, dial, admin);
  return {
    send: async (signal) => {
      const socket = await dial(probe, signal);
      try {
        return probe.kind === 'tcp' || (await resolves(socket, probe.name, signal));
      } finally {
        hangUp(socket);
      }
    },
  };
}

/** An SSH channel closes only once its input has been read. */
const hangUp = (socket: Duplex): void => void socket.resume().destroy();

function apiProber(probe: Probe & { kind: 'api' }, dial: Dial, secureContext: SecureContext): Prober {
  const { address, port, path, applies, reusesConnection = false } = probe;
  const closing = new AbortController();
  const agent = new Agent({ keepAlive: reusesConnection });
  agent.createConnection = (_options, created) => {
    dial(probe, closing.signal).then(
      (socket) => {
        const secured = connect({ socket, host: address, secureContext });
        // the request may have been given up meanwhile
        secured.on('error', () => undefined).once('close', () => hangUp(socket));
        created?.(null, secured);
      },
      (error: unknown) => created?.(error instanceof Error ? error : new Error('no connection'), new PassThrough()),
    );
    return undefined;
  };
  const write = applies && {
    method: 'PATCH',
    path: `${path}?fieldManager=barque&force=true`,
    headers: { 'content-type': 'application/apply-patch+yaml' },
  };
  let count = 0;
  return {
    send: (signal) =>
      new Promise((resolve, reject) => {
        request({ host: address, port, path, agent, signal, ...write }, (answer) => {
          answer.on('error', reject).on('end', () => resolve((answer.statusCode ?? 500) < 300));
          answer.resume();
        })
          .on('error', reject)
          // a write that changes nothing would not reach etcd
          .end(applies && JSON.stringify({ ...applies, data: { count: String(++count) } }));
      }),
    close: () => {
      closing.abort();
      agent.destroy();
    },
  };
}

/** Asks for the A record of a name, and reads only the header of the answer (RFC 1035, 4.1 and 4.2.2). */
async function resolves(socket: Duplex, name: string, signal: AbortSignal): Promise<boolean> {
  const labels = name.split('.').map((label) => Buffer.concat([Buffer.of(label.length), Buffer.from(label)]));
  const query = Buffer.concat([Buffer.of(0, 1, 1, 0, 0, 1, 0, 0, 0, 0, 0, 0), ...labels, Buffer.of(0, 0, 1, 0, 1)]);
  socket.write(Buffer.concat([Buffer.of(query.length >> 8, query.length & 255), query]));
  let answer = Buffer.alloc(0);
  for await (const [chunk] of on(socket, 'data', { signal, close: ['end', 'close'] })) {
    if (chunk instanceof Buffer) answer = Buffer.concat([answer, chunk]);
    if (answer.length >= 14) return (answer.readUInt8(5) & 15) === 0 && answer.readUInt16BE(8) > 0;
  }
  return false;
}
