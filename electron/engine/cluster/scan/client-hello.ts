import { randomBytes } from 'node:crypto';
import type { Duplex } from 'node:stream';

// Node.js and Electron no longer offer every legacy cipher, so the ClientHello is built by hand. See RFC 5246, 7.4.1.2; RFC 8422,
// 5.1.

const uint16s = (...numbers: readonly number[]): Buffer => Buffer.from(numbers.flatMap((n) => [n >> 8, n & 0xff]));
const lengthPrefixed = (...parts: readonly Buffer[]): Buffer => Buffer.concat([uint16s(Buffer.concat(parts).length), ...parts]);

/** The highest TLS version and the cipher suites that a client offers, as protocol numbers. */
export interface TlsOffer {
  readonly version: number;
  readonly suites: readonly number[];
}

const [handshake, clientHello] = [22, 1];

function buildClientHello({ version, suites }: TlsOffer): Buffer {
  const [noSession, noCompression] = [Buffer.of(0), Buffer.of(1, 0)];
  const groups = [uint16s(10), lengthPrefixed(lengthPrefixed(uint16s(29, 23, 24)))];
  const pointFormats = [uint16s(11), lengthPrefixed(Buffer.of(1, 0))];
  const signatures = [uint16s(13), lengthPrefixed(lengthPrefixed(uint16s(0x0403, 0x0503, 0x0804, 0x0401)))];
  const extensions = lengthPrefixed(...groups, ...pointFormats, ...signatures);
  const body = lengthPrefixed(
    uint16s(version),
    randomBytes(32),
    noSession,
    lengthPrefixed(uint16s(...suites)),
    noCompression,
    extensions,
  );
  return Buffer.concat([Buffer.of(handshake), uint16s(0x0301), lengthPrefixed(Buffer.of(clientHello, 0), body)]);
}

/** Sends a ClientHello. The server continues the handshake if it accepts the offer, and sends an alert otherwise. */
export const acceptsOffer = (socket: Duplex, offer: TlsOffer): Promise<boolean> =>
  new Promise((resolve) => {
    socket.once('data', (response: Buffer) => resolve(response[0] === handshake));
    socket.once('error', () => resolve(false)).once('close', () => resolve(false));
    socket.write(buildClientHello(offer));
  });
