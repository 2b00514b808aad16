import { randomBytes } from 'node:crypto';
import type { Duplex } from 'node:stream';

// Node.js and Electron no longer offer every old cipher, so the greeting is made by hand. Facts: RFC 5246, 7.4.1.2; RFC 8422, 5.1.

const words = (...numbers: readonly number[]): Buffer => Buffer.from(numbers.flatMap((n) => [n >> 8, n & 0xff]));
const sized = (...parts: readonly Buffer[]): Buffer => Buffer.concat([words(Buffer.concat(parts).length), ...parts]);

/** The highest version that a client offers, and its cipher suites, by their numbers. */
export interface Offer {
  readonly version: number;
  readonly suites: readonly number[];
}

const [handshake, clientHello] = [22, 1];

function greeting({ version, suites }: Offer): Buffer {
  const [noSession, noCompression] = [Buffer.of(0), Buffer.of(1, 0)];
  const groups = [words(10), sized(sized(words(29, 23, 24)))];
  const pointFormats = [words(11), sized(Buffer.of(1, 0))];
  const signatures = [words(13), sized(sized(words(0x0403, 0x0503, 0x0804, 0x0401)))];
  const extensions = sized(...groups, ...pointFormats, ...signatures);
  const body = sized(words(version), randomBytes(32), noSession, sized(words(...suites)), noCompression, extensions);
  return Buffer.concat([Buffer.of(handshake), words(0x0301), sized(Buffer.of(clientHello, 0), body)]);
}

/** Greets a listener. It goes on with the handshake if it accepts the offer, and sends an alert otherwise. */
export const accepts = (line: Duplex, offer: Offer): Promise<boolean> =>
  new Promise((resolve) => {
    line.once('data', (answer: Buffer) => resolve(answer[0] === handshake));
    line.once('error', () => resolve(false)).once('close', () => resolve(false));
    line.write(greeting(offer));
  });
