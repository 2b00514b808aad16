import { type ArchiveFile, buildZip } from '../export/zip.ts';

/** A text file in the support bundle. A log may be truncated from the start; other files stay whole. */
export interface SupportFile {
  readonly path: string;
  readonly text: string;
  readonly isLog: boolean;
}

/** Zips the files into at most `limit` bytes, dropping the oldest lines of the longest logs if necessary. */
export async function zipWithin(parts: readonly SupportFile[], limit: number, signal: AbortSignal): Promise<Uint8Array> {
  let maxLength = Math.max(0, ...parts.filter(({ isLog }) => isLog).map(({ text }) => text.length));
  for (;;) {
    const files = parts.map(({ path, text, isLog }): ArchiveFile => ({
      path,
      content: Buffer.from(isLog ? tailLines(text, maxLength) : text),
    }));
    const zip = await buildZip(files, undefined, signal);
    if (zip.length <= limit || maxLength === 0) return zip;
    maxLength = Math.floor(maxLength * Math.min(0.7, (limit / zip.length) * 0.9));
  }
}

/** The last whole lines of a text that fit into `maxLength` characters. */
export function tailLines(text: string, maxLength: number): string {
  if (text.length <= maxLength) return text;
  const from = text.length - maxLength;
  const lineEnd = text.indexOf('\n', from);
  return lineEnd < 0 ? '' : text.slice(lineEnd + 1);
}
