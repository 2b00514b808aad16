import type { FileKind } from '../../problems/file-kinds.ts';

/** A global in browsers and Node (https://encoding.spec.whatwg.org/), but not declared in TypeScript's ECMAScript library. */
declare const TextDecoder: new (label?: string, options?: { fatal: boolean }) => { decode: (bytes: Uint8Array) => string };

/** The content of a file: text with its encoding, an Excel workbook (which the engine parses), or an unsupported file type. */
export type Decoded =
  | { readonly text: string; readonly encoding: 'UTF-8' | 'UTF-16' | 'GB18030' }
  | { readonly isWorkbook: true }
  | { readonly refused: FileKind };

const startsWith = (bytes: Uint8Array, ...signature: readonly number[]): boolean =>
  signature.every((byte, i) => bytes[i] === byte);

/**
 * Decodes a node list as Windows, Excel and editors save it: with or without a byte-order mark, in Unicode or in the older
 * Chinese encodings.
 */
export function decodeFile(bytes: Uint8Array): Decoded {
  if (startsWith(bytes, 0x50, 0x4b, 0x03, 0x04)) return { isWorkbook: true };
  if (startsWith(bytes, 0xd0, 0xcf, 0x11, 0xe0)) return { refused: 'old-workbook' };
  const utf16 = detectUtf16(bytes);
  if (utf16 !== undefined) return { text: new TextDecoder(utf16).decode(bytes), encoding: 'UTF-16' };
  if (bytes.includes(0)) return { refused: 'binary' };
  // GB18030 includes GBK and GB2312. It would also read a Western `ä` and the letter after it as one Chinese character.
  const mayBeChinese = bytes.some((byte, i) => byte > 0x80 && (bytes[i + 1] ?? 0) > 0x7f);
  for (const encoding of mayBeChinese ? (['UTF-8', 'GB18030'] as const) : []) {
    try {
      return { text: new TextDecoder(encoding, { fatal: true }).decode(bytes), encoding };
    } catch {
      // not this encoding
    }
  }
  // invalid bytes become U+FFFD, which is reported when the node list is imported
  return { text: new TextDecoder().decode(bytes), encoding: 'UTF-8' };
}

/** The byte order of UTF-16: from the byte-order mark, or because every other byte of plain text is zero. */
function detectUtf16(bytes: Uint8Array): 'utf-16le' | 'utf-16be' | undefined {
  if (startsWith(bytes, 0xff, 0xfe)) return 'utf-16le';
  if (startsWith(bytes, 0xfe, 0xff)) return 'utf-16be';
  const head = bytes.subarray(0, 512 - (512 % 2));
  const zeros = [0, 0];
  head.forEach((byte, i) => byte === 0 && (zeros[i % 2] = (zeros[i % 2] ?? 0) + 1));
  const [even = 0, odd = 0] = zeros;
  const threshold = head.length / 8;
  return odd > threshold && even === 0 ? 'utf-16le' : even > threshold && odd === 0 ? 'utf-16be' : undefined;
}
