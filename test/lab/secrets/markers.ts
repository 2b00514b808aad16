import { createPrivateKey } from 'node:crypto';
import ssh2 from 'ssh2';

/** A secret to search for, with a name for reports; its value is never printed. */
export interface Marker {
  readonly name: string;
  readonly forms: readonly string[];
}

/** The length of a part that identifies a key: 144 bits do not occur by chance. */
const pieceLength = 24;

/** The forms of a password or passphrase: as it is, in base64 at any position, normal and URL-safe, and in hexadecimal. */
export const passwordMarker = (name: string, password: string): Marker => ({
  name,
  forms: distinct([password, ...base64Forms(password), Buffer.from(password).toString('hex')]),
});

/**
 * The forms of a private key in PEM: parts of its lines, joined into one line, in base64 once more, and as bytes. Only the
 * private part is used, because the rest is also in the certificate.
 */
export function keyMarker(name: string, pem: string): Marker {
  const body = pemBody(pem);
  const [from, to] = privateRange(pem, body.length);
  const lines = pem.split('\n').filter((line) => line !== '' && !line.startsWith('-----'));
  const inLines: string[] = [];
  let at = 0;
  for (const line of lines) {
    const piece = line.slice(Math.max(0, from - at), Math.max(0, to - at));
    if (piece.length >= pieceLength) inLines.push(piece.slice(0, pieceLength));
    at += line.length;
  }
  const joined = [
    body.slice(from, from + pieceLength),
    body.slice(to - pieceLength, to),
    ...lineBreakPieces(body, lines, from, to),
  ];
  const doubleEncoded = lines
    .filter((_, i) => i === Math.floor(lines.length / 2))
    .flatMap((line) => base64Forms(line.slice(0, 48)));
  const bytes = Buffer.from(body, 'base64').subarray(Math.ceil((from * 3) / 4), Math.floor((to * 3) / 4));
  return { name, forms: distinct([...inLines, ...joined, ...doubleEncoded, bytes.subarray(0, 16).toString('hex')]) };
}

const pemBody = (pem: string): string => pem.replace(/-----[^-]*-----|\s/g, '');

/** Parts that only occur if the lines were joined. */
function lineBreakPieces(body: string, lines: readonly string[], from: number, to: number): string[] {
  const width = lines[0]?.length ?? 0;
  const pieces: string[] = [];
  for (let at = width; at < body.length; at += width)
    if (at - pieceLength / 2 >= from && at + pieceLength / 2 <= to)
      pieces.push(body.slice(at - pieceLength / 2, at + pieceLength / 2));
  return pieces.slice(0, 2);
}

/** The position of the private part in the body of a PEM. */
function privateRange(pem: string, length: number): [from: number, to: number] {
  const { d, p } = privateNumbers(pem);
  // an encrypted OpenSSH key begins with its unencrypted public part
  if (d === undefined) return [Math.ceil(length * 0.65), length];
  const bytes = Buffer.from(pemBody(pem), 'base64');
  // in an RSA key everything from the private exponent on is private: d, p, q and the derived values
  const secret = Buffer.from(d, 'base64url');
  const at = bytes.indexOf(secret);
  if (at < 0) throw new Error('a key without its private part');
  const end = p === undefined ? at + secret.length : bytes.length;
  return [Math.ceil((at * 4) / 3), Math.floor((end * 4) / 3)];
}

/** The private part of a key; empty if it is encrypted. Node cannot read OpenSSH's format, but ssh2 can. */
function privateNumbers(pem: string): { readonly d?: string; readonly p?: string } {
  if (!pem.includes('OPENSSH')) return createPrivateKey(pem).export({ format: 'jwk' });
  const key = ssh2.utils.parseKey(pem);
  return key instanceof Error ? {} : createPrivateKey(key.getPrivatePEM()).export({ format: 'jwk' });
}

/** The three forms of a text inside base64, without the characters that also depend on the surrounding text. */
function base64Forms(text: string): string[] {
  const forms = [0, 1, 2].map((offset) => {
    const bytes = Buffer.concat([Buffer.alloc(offset), Buffer.from(text)]);
    return bytes.toString('base64').slice(Math.ceil((offset * 4) / 3), Math.floor((bytes.length * 4) / 3));
  });
  return forms.flatMap((form) => [form, form.replaceAll('+', '-').replaceAll('/', '_')]);
}

const distinct = (forms: readonly string[]): string[] => [...new Set(forms)].filter((form) => form.length >= 12);

/** The names of the markers that occur in a text in any form. */
export const findMarkers = (text: string, markers: readonly Marker[]): string[] =>
  markers.filter(({ forms }) => forms.some((form) => text.includes(form))).map(({ name }) => name);
