import { readFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import { basename } from 'node:path';
import { build } from 'esbuild';
import { directImports } from '../../build/direct-imports.ts';

const policy =
  "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data:; font-src 'self'; connect-src 'self'; base-uri 'none'; form-action 'none'";
const mimeTypes: Readonly<Record<string, string>> = { js: 'text/javascript', css: 'text/css', html: 'text/html; charset=utf-8' };

export interface MockUiServer {
  readonly url: string;
  readonly close: () => Promise<void>;
}

/** Serves the UI with the mock engine on loopback, with the same content security policy as the product. */
export async function serveMockUi(): Promise<MockUiServer> {
  const built = await build({
    entryPoints: { face: 'test/mock-ui/main.ts' },
    outdir: 'stage',
    write: false,
    bundle: true,
    splitting: true,
    format: 'esm',
    target: ['chrome120'],
    jsx: 'automatic',
    loader: { '.md': 'text', '.png': 'dataurl' },
    minify: true,
    define: { 'process.env.NODE_ENV': '"production"' },
    plugins: [directImports],
    logLevel: 'warning',
  });
  const files = new Map<string, Uint8Array | string>(built.outputFiles.map((file) => [basename(file.path), file.contents]));
  files.set('', await readFile('renderer/index.html', 'utf8'));
  const server = createServer((request, response) => {
    const name = (request.url ?? '').split('?')[0]?.slice(1) ?? '';
    const content = files.get(name);
    const type = mimeTypes[name === '' ? 'html' : (name.split('.').at(-1) ?? '')] ?? 'text/plain';
    response.writeHead(content === undefined ? 404 : 200, { 'content-type': type, 'content-security-policy': policy });
    response.end(content);
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const address = server.address();
  const port = typeof address === 'object' && address !== null ? address.port : 0;
  return {
    url: `http://127.0.0.1:${port}/`,
    close: () =>
      new Promise((resolve) => {
        server.close(() => resolve());
        server.closeAllConnections();
      }),
  };
}
