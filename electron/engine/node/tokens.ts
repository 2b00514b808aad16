const escapes = Array.from({ length: 256 }, (_, byte) => `\\0${byte.toString(8).padStart(3, '0')}`);

/**
 * Encodes a request argument for `decode` in the node helper, Barque's shell script on a host. Special characters are written in
 * octal, so that no shell interprets them. Most arguments need no encoding and are decoded without starting a process.
 * @throws {TypeError} if the text contains NUL, which a process argument cannot hold
 */
export function encodeToken(text: string): string {
  if (text === '') return '%';
  if (text.includes('\0')) throw new TypeError('a request argument contains a NUL character');
  const bytes = Buffer.from(text, 'utf8').toString('latin1');
  return bytes.replace(/[^A-Za-z0-9_./:=@,+-]/g, (byte) => escapes[byte.charCodeAt(0)] ?? '');
}

/** The line of a request, without its payload. */
export const requestLine = (id: number, verb: string, args: readonly string[]): string =>
  `${[id, verb, ...args.map(encodeToken)].join(' ')}\n`;
