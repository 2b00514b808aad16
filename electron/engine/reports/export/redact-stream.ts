import type { Mask } from '../../workspace/journal/mask.ts';
import { maxPrivateKeyLength, privateKeyPattern, redactPrivateKeys } from '../support/redact-patterns.ts';

/**
 * Applies `maskLines` and then `redactPrivateKeys` to a text of any size. Wherever its chunks end, the result is that for the whole text.
 * @param maskLines gets whole lines; what it masks must not span lines
 */
export async function* redactStream(content: AsyncIterable<Uint8Array>, maskLines: Mask): AsyncGenerator<Uint8Array> {
  const decoder = new TextDecoder();
  let [partialLine, pending] = ['', ''];
  for await (const chunk of content) {
    const text = decoder.decode(chunk, { stream: true });
    const linesEnd = text.lastIndexOf('\n') + 1;
    if (linesEnd === 0) {
      partialLine += text;
      continue;
    }
    pending += maskLines(partialLine + text.slice(0, linesEnd));
    partialLine = text.slice(linesEnd);
    const cut = findCut(pending);
    if (cut > 0) yield Buffer.from(redactPrivateKeys(pending.slice(0, cut)));
    pending = pending.slice(cut);
  }
  yield Buffer.from(redactPrivateKeys(pending + maskLines(partialLine + decoder.decode())));
}

/** A position that is inside no private key, whatever follows the text: the start of a line, or the end of a key. */
function findCut(text: string): number {
  if (text.length <= maxPrivateKeyLength) return 0;
  const lineStart = text.lastIndexOf('\n', text.length - maxPrivateKeyLength) + 1;
  const keys = [...text.matchAll(privateKeyPattern)].filter(({ index }) => index < lineStart);
  return Math.max(lineStart, ...keys.slice(-1).map((key) => key.index + key[0].length));
}
