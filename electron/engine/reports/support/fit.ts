import { type ArchiveFile, zipOf } from '../export/zip.ts';

/** A text for the package. A log may lose its beginning, anything else stays whole. */
export interface Part {
  readonly path: string;
  readonly text: string;
  readonly isLog: boolean;
}

/** A zip of these texts that is no larger than `limit` bytes: if it would be, the longest logs lose their oldest lines. */
export async function zipWithin(parts: readonly Part[], limit: number, signal: AbortSignal): Promise<Uint8Array> {
  let most = Math.max(0, ...parts.filter(({ isLog }) => isLog).map(({ text }) => text.length));
  for (;;) {
    const files = parts.map(({ path, text, isLog }): ArchiveFile => ({
      path,
      content: Buffer.from(isLog ? endOf(text, most) : text),
    }));
    const zip = await zipOf(files, undefined, signal);
    if (zip.length <= limit || most === 0) return zip;
    most = Math.floor(most * Math.min(0.7, (limit / zip.length) * 0.9));
  }
}

/** The last lines of a text, at most so many characters. */
export function endOf(text: string, most: number): string {
  if (text.length <= most) return text;
  const from = text.length - most;
  const line = text.indexOf('\n', from);
  return line < 0 ? '' : text.slice(line + 1);
}
