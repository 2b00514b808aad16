import { on, once } from 'node:events';
import { request } from 'node:http';
import type { Duplex } from 'node:stream';
import { connect, type SecureContext, type TLSSocket } from 'node:tls';
import type { Probe } from '../../../../shared/operations/run/availability.ts';
import type { Dial } from '../../ssh/transport.ts';
import { type ApiRequest, KeptConnection } from './kept-connection.ts';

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
        if (probe.kind === 'http') return (await statusOf(socket, probe, { method: 'GET', path: probe.path }, signal)) === 200;
        return probe.kind === 'tcp' || (await resolves(socket, probe.name, signal));
      } finally {
        hangUp(socket);
      }
    },
  };
}

/** An SSH channel closes only once its input has been read. */
const hangUp = (socket: Duplex): void => void socket.resume().destroy();

/** Writes to one object would conflict with those that are still under way, and slow each other down. */
const writtenObjects = 25;

function apiProber(probe: Probe & { kind: 'api' }, dial: Dial, secureContext: SecureContext): Prober {
  const { address, port, path, writes, reusesConnection = false } = probe;
  const open = async (signal: AbortSignal): Promise<TLSSocket> => {
    const socket = await dial(probe, signal);
    const secured = connect({ socket, host: address, secureContext, ALPNProtocols: [reusesConnection ? 'h2' : 'http/1.1'] });
    secured.on('error', () => undefined).once('close', () => hangUp(socket));
    await once(secured, 'secureConnect', { signal }).catch((error: unknown) => {
      secured.destroy();
      throw error;
    });
    return secured;
  };
  let count = 0;
  const next = (): ApiRequest => {
    if (writes === undefined) return { method: 'GET', path };
    const name = `${writes}-${++count % writtenObjects}`;
    return {
      method: 'PATCH',
      path: `${path}/${name}?fieldManager=barque&force=true`,
      headers: { 'content-type': 'application/apply-patch+yaml' },
      // a write that changes nothing would not reach etcd
      body: JSON.stringify({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name }, data: { at: String(Date.now()) } }),
    };
  };
  if (reusesConnection) {
    const kept = new KeptConnection(`${address}:${port}`, open, probe.servedBy);
    return { send: async (signal) => (await kept.send(next(), signal)) < 300, close: () => kept.close() };
  }
  return {
    send: async (signal) => {
      const secured = await open(signal);
      return (await statusOf(secured, probe, next(), signal).finally(() => secured.destroy())) < 300;
    },
  };
}

/** The status of the answer to a request of HTTP/1.1 on this connection. */
const statusOf = (
  socket: Duplex,
  { address: host, port }: Probe,
  { body, ...head }: ApiRequest,
  signal: AbortSignal,
): Promise<number> =>
  new Promise((resolve, reject) => {
    request({ host, port, ...head, signal, createConnection: () => socket }, (answer) => {
      answer.on('error', reject).on('end', () => resolve(answer.statusCode ?? 500));
      answer.resume();
    })
      .on('error', reject)
      .end(body);
  });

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
