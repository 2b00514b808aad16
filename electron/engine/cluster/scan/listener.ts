import { once } from 'node:events';
import type { Duplex } from 'node:stream';
import { connect } from 'node:tls';
import type { ScannedListener } from '../../../../shared/cluster/scan/scan.ts';
import { printable } from '../../../runtime/printable.ts';
import type { Dial } from '../../ssh/transport.ts';
import { accepts, type Offer } from './client-hello.ts';

/** For one handshake, in ms. */
const PATIENCE = 10_000;

const [tls11, tls12] = [0x0302, 0x0303];
// https://www.iana.org/assignments/tls-parameters/tls-parameters.xhtml#tls-parameters-4
const rsa = [0x002f, 0x0035, 0x003c, 0x003d, 0x009c, 0x009d];
const cbc = [0xc009, 0xc00a, 0xc013, 0xc014, 0xc023, 0xc024, 0xc027, 0xc028];
const tripleDes = [0x000a, 0xc008, 0xc012];

/** What no listener should agree to. */
const old: readonly (readonly [string, Offer])[] = [
  ['TLS 1.0, 1.1', { version: tls11, suites: [...rsa, ...cbc, ...tripleDes] }],
  ['RSA key exchange', { version: tls12, suites: rsa }],
  ['CBC', { version: tls12, suites: cbc }],
  ['3DES', { version: tls12, suites: tripleDes }],
];

/** Where a listener is: on its own host, so that no firewall is in the way. */
export interface Listening {
  readonly host: string;
  readonly component: string;
  readonly address: string;
  readonly port: number;
}

/** Makes handshakes with a listener, and sends it nothing. */
export async function scanListener(
  { host, component, address, port }: Listening,
  dial: Dial | undefined,
  signal: AbortSignal,
): Promise<ScannedListener> {
  const greet = async <T>(talk: (line: Duplex) => Promise<T>): Promise<T | undefined> => {
    const over = AbortSignal.any([signal, AbortSignal.timeout(PATIENCE)]);
    const line = await dial?.({ address, port }, over).catch(() => undefined);
    if (line === undefined) return undefined;
    try {
      return await Promise.race([talk(line), once(over, 'abort').then(() => undefined)]);
    } finally {
      line.destroy();
      signal.throwIfAborted();
    }
  };
  const best = await greet(bestOf);
  const accepted: string[] = [];
  if (best) for (const [name, offer] of old) if (await greet((line) => accepts(line, offer))) accepted.push(name);
  return { host, component, port, ...best, old: accepted };
}

const bestOf = (line: Duplex): Promise<Pick<ScannedListener, 'protocol' | 'cipher' | 'issuer'> | undefined> =>
  new Promise((resolve) => {
    // whose certificate it is says the result; etcd ends the connection after the handshake, since it gets no certificate
    const socket = connect({ socket: line, rejectUnauthorized: false }, () =>
      resolve({
        protocol: socket.getProtocol() ?? '',
        cipher: socket.getCipher().name,
        issuer: printable(/^CN=(.*)$/m.exec(socket.getPeerX509Certificate()?.issuer ?? '')?.[1] ?? '').slice(0, 300),
      }),
    );
    socket.once('error', () => resolve(undefined)).once('close', () => resolve(undefined));
  });
