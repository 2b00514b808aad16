import { once } from 'node:events';
import type { Duplex } from 'node:stream';
import { connect } from 'node:tls';
import type { ScannedListener } from '../../../../shared/cluster/scan/scan.ts';
import { printable } from '../../../runtime/printable.ts';
import type { Dial } from '../../ssh/transport.ts';
import { acceptsOffer, type TlsOffer } from './client-hello.ts';

const HANDSHAKE_TIMEOUT_MS = 10_000;

const [tls11, tls12] = [0x0302, 0x0303];
// https://www.iana.org/assignments/tls-parameters/tls-parameters.xhtml#tls-parameters-4
const rsa = [0x002f, 0x0035, 0x003c, 0x003d, 0x009c, 0x009d];
const cbc = [0xc009, 0xc00a, 0xc013, 0xc014, 0xc023, 0xc024, 0xc027, 0xc028];
const tripleDes = [0x000a, 0xc008, 0xc012];

/** Legacy protocols and ciphers that no listener should accept. */
const legacyOffers: readonly (readonly [string, TlsOffer])[] = [
  ['TLS 1.0, 1.1', { version: tls11, suites: [...rsa, ...cbc, ...tripleDes] }],
  ['RSA key exchange', { version: tls12, suites: rsa }],
  ['CBC', { version: tls12, suites: cbc }],
  ['3DES', { version: tls12, suites: tripleDes }],
];

/** A listener's address. It is dialled from its own host, so that no firewall interferes. */
export interface ListenerTarget {
  readonly host: string;
  readonly component: string;
  readonly address: string;
  readonly port: number;
}

/** Performs TLS handshakes with a listener, without sending application data. */
export async function scanListener(
  { host, component, address, port }: ListenerTarget,
  dial: Dial | undefined,
  signal: AbortSignal,
): Promise<ScannedListener> {
  const withConnection = async <T>(handshake: (connection: Duplex) => Promise<T>): Promise<T | undefined> => {
    const timeout = AbortSignal.any([signal, AbortSignal.timeout(HANDSHAKE_TIMEOUT_MS)]);
    const connection = await dial?.({ address, port }, timeout).catch(() => undefined);
    if (connection === undefined) return undefined;
    try {
      return await Promise.race([handshake(connection), once(timeout, 'abort').then(() => undefined)]);
    } finally {
      connection.destroy();
      signal.throwIfAborted();
    }
  };
  const negotiated = await withConnection(negotiate);
  const accepted: string[] = [];
  if (negotiated)
    for (const [name, offer] of legacyOffers)
      if (await withConnection((connection) => acceptsOffer(connection, offer))) accepted.push(name);
  // `old` lists the legacy offers that the listener accepted
  return { host, component, port, ...negotiated, old: accepted };
}

const negotiate = (connection: Duplex): Promise<Pick<ScannedListener, 'protocol' | 'cipher' | 'issuer'> | undefined> =>
  new Promise((resolve) => {
    // the issuer is reported, not verified; etcd closes the connection after the handshake, since it gets no client certificate
    const socket = connect({ socket: connection, rejectUnauthorized: false }, () =>
      resolve({
        protocol: socket.getProtocol() ?? '',
        cipher: socket.getCipher().name,
        issuer: printable(/^CN=(.*)$/m.exec(socket.getPeerX509Certificate()?.issuer ?? '')?.[1] ?? '').slice(0, 300),
      }),
    );
    socket.once('error', () => resolve(undefined)).once('close', () => resolve(undefined));
  });
