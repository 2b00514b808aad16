import { extname } from 'node:path';

/** A file of the UI, held in memory, so that requests never reach the file system. */
export interface ServedFile {
  readonly content: Buffer;
  readonly type: string;
  /** Whether its name contains a content hash, so that it can be cached forever. */
  readonly isImmutable: boolean;
}

const types: Readonly<Record<string, string>> = {
  '.html': 'text/html; charset=utf-8',
  '.js': 'text/javascript; charset=utf-8',
  '.css': 'text/css; charset=utf-8',
  '.svg': 'image/svg+xml',
  '.png': 'image/png',
  '.woff2': 'font/woff2',
  '.xlsx': 'application/vnd.openxmlformats-officedocument.spreadsheetml.sheet',
  '.docx': 'application/vnd.openxmlformats-officedocument.wordprocessingml.document',
};

/** The UI's Content-Security-Policy, for both the desktop app and the web server. @param connect the `connect-src` sources */
export const contentPolicy = (connect: string): string =>
  [
    "default-src 'none'",
    "script-src 'self'",
    "style-src 'self'",
    "img-src 'self' data:",
    "font-src 'self'",
    `connect-src ${connect}`,
    "base-uri 'none'",
    "form-action 'none'",
    "frame-ancestors 'none'",
  ].join('; ');

/** The files of the UI by their URL paths: all those with a known type. */
export function rendererFiles(files: ReadonlyMap<string, Buffer>): ReadonlyMap<string, ServedFile> {
  const served = [...files].flatMap(([name, content]) => {
    const type = types[extname(name)];
    const path = name === 'index.html' ? '/' : `/${name}`;
    return type === undefined ? [] : [[path, { content, type, isImmutable: path !== '/' }] as const];
  });
  return new Map(served);
}
