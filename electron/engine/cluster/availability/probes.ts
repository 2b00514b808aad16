import { on, once } from 'node:events';
import { request } from 'node:http';
import type { Duplex } from 'node:stream';
import { connect, type SecureContext, type TLSSocket } from 'node:tls';
import type { Probe } from '../../../../shared/operations/run/availability.ts';
import type { Dial } from '../../ssh/transport.ts';
import { type ApiRequest, PersistentConnection } from './persistent-connection.ts';

/** Sends the requests of one availability probe (Kubernetes API, HTTP, TCP or DNS) through one node's SSH connection. */
export interface Prober {
  /** Returns whether the request succeeded. @throws connection errors; the signal's reason */
  readonly send: (signal: AbortSignal) => Promise<boolean>;
  readonly close?: () => void;
}

/** @param admin the cluster's CA and a client certificate; without them the API cannot be probed */
export function createProber(probe: Probe, dial: Dial, admin: SecureContext | undefined): Prober | undefined {
  if (probe.kind === 'api') return admin && createApiProber(probe, dial, admin);
  return {
    send: async (signal) => {
      const socket = await dial(probe, signal);
      try {
        if (probe.kind === 'http') return (await fetchStatus(socket, probe, { method: 'GET', path: probe.path }, signal)) === 200;
        return probe.kind === 'tcp' || (await canResolve(socket, probe.name, signal));
      } finally {
        closeChannel(socket);
      }
    },
  };
}

/** An SSH channel closes only once its input has been read. */
const closeChannel = (socket: Duplex): void => void socket.resume().destroy();

/** Writes rotate over this many objects: concurrent writes to a single one would conflict and slow each other down. */
const configMapCount = 25;

function createApiProber(probe: Probe & { kind: 'api' }, dial: Dial, secureContext: SecureContext): Prober {
  const { address, port, path, writes: configMapPrefix, reusesConnection = false } = probe;
  const open = async (signal: AbortSignal): Promise<TLSSocket> => {
    const socket = await dial(probe, signal);
    const tlsSocket = connect({ socket, host: address, secureContext, ALPNProtocols: [reusesConnection ? 'h2' : 'http/1.1'] });
    tlsSocket.on('error', () => undefined).once('close', () => closeChannel(socket));
    await once(tlsSocket, 'secureConnect', { signal }).catch((error: unknown) => {
      tlsSocket.destroy();
      throw error;
    });
    return tlsSocket;
  };
  let count = 0;
  const nextRequest = (): ApiRequest => {
    if (configMapPrefix === undefined) return { method: 'GET', path };
    const name = `${configMapPrefix}-${++count % configMapCount}`;
    return {
      method: 'PATCH',
      path: `${path}/${name}?fieldManager=barque&force=true`,
      headers: { 'content-type': 'application/apply-patch+yaml' },
      // a write that changes nothing would not reach etcd
      body: JSON.stringify({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name }, data: { at: String(Date.now()) } }),
    };
  };
  if (reusesConnection) {
    const connection = new PersistentConnection(`${address}:${port}`, open, probe.servedBy);
    return { send: async (signal) => (await connection.send(nextRequest(), signal)) < 300, close: () => connection.close() };
  }
  return {
    send: async (signal) => {
      const tlsSocket = await open(signal);
      return (await fetchStatus(tlsSocket, probe, nextRequest(), signal).finally(() => tlsSocket.destroy())) < 300;
    },
  };
}

/**
 * Sends an HTTP/1.1 request on this connection and returns the status code. The caller must be the first to close it. A master that
 * closed first would keep the port in TIME_WAIT, and when the VIP returns to it, would not reset a later connection from that port.
 */
const fetchStatus = (
  socket: Duplex,
  { address: host, port }: Probe,
  { body, ...head }: ApiRequest,
  signal: AbortSignal,
): Promise<number> =>
  new Promise((resolve, reject) => {
    const headers = { ...head.headers, connection: 'keep-alive' };
    request({ host, port, ...head, headers, signal, createConnection: () => socket }, (response) => {
      response.on('error', reject).on('end', () => resolve(response.statusCode ?? 500));
      response.resume();
    })
      .on('error', reject)
      .end(body);
  });

/** Queries a name's A record and reads only the response header (RFC 1035, 4.1 and 4.2.2). */
async function canResolve(socket: Duplex, name: string, signal: AbortSignal): Promise<boolean> {
  const labels = name.split('.').map((label) => Buffer.concat([Buffer.of(label.length), Buffer.from(label)]));
  const query = Buffer.concat([Buffer.of(0, 1, 1, 0, 0, 1, 0, 0, 0, 0, 0, 0), ...labels, Buffer.of(0, 0, 1, 0, 1)]);
  socket.write(Buffer.concat([Buffer.of(query.length >> 8, query.length & 255), query]));
  let response = Buffer.alloc(0);
  for await (const [chunk] of on(socket, 'data', { signal, close: ['end', 'close'] })) {
    if (chunk instanceof Buffer) response = Buffer.concat([response, chunk]);
    if (response.length >= 14) return (response.readUInt8(5) & 15) === 0 && response.readUInt16BE(8) > 0;
  }
  return false;
}
