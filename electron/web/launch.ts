import { spawn } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { openEngine } from '../engine/api/engine.ts';
import { resolveFolders } from '../engine/use-cases/folders.ts';
import { makeDirectory, writeDurably } from '../engine/util/durable-file.ts';
import { serveWeb, type WebOptions } from './server.ts';

/** The program that opens a page in the user's browser; undefined without a display. */
function findBrowserOpener(
  environment: NodeJS.ProcessEnv,
  platform: NodeJS.Platform,
): readonly [string, ...string[]] | undefined {
  if (platform === 'darwin') return ['open'];
  if (platform === 'win32') return ['explorer'];
  return environment['DISPLAY'] || environment['WAYLAND_DISPLAY'] ? ['xdg-open'] : undefined;
}

/**
 * Opens an address in the browser, if there is one. The address contains the token, and other users can see command lines, so the
 * browser gets a file that only its owner can read and that redirects to the address. Returns a function that removes the file.
 */
async function openBrowser(address: string, folder: string, environment: NodeJS.ProcessEnv): Promise<() => Promise<void>> {
  const opener = findBrowserOpener(environment, process.platform);
  if (opener === undefined) return () => Promise.resolve();
  const [program, ...args] = opener;
  const page = join(folder, `open-${randomBytes(8).toString('hex')}.html`);
  await makeDirectory(folder);
  const html = `<!doctype html><meta charset="utf-8"><meta http-equiv="refresh" content="0;url=${address}"><title>Barque</title>\n`;
  await writeDurably(page, html, 0o600);
  // Windows does not decode the Chinese characters of a URL
  const child = spawn(program, [...args, process.platform === 'win32' ? page : pathToFileURL(page).href], {
    stdio: 'ignore',
    detached: true,
  });
  // a missing browser is no error: the address was printed
  child.on('error', () => undefined).unref();
  return () => rm(page, { force: true });
}

/** An engine, and the server through which a browser reaches it. */
export interface WebApplication {
  readonly address: string;
  readonly openBrowser: () => Promise<void>;
  /** Interrupts the engine's runs, and stops the server. */
  readonly close: () => Promise<void>;
}

/** Starts an engine and serves its UI. @throws the error of listening on the port */
export async function launchWeb({ version, ...options }: WebOptions & { readonly version: string }): Promise<WebApplication> {
  const folders = resolveFolders(process.env);
  const engine = openEngine({ ...folders, host: 'web', version });
  const host = await serveWeb(engine.api, options).catch(async (error: unknown) => {
    await engine.close();
    throw error;
  });
  // a broken SSH session sends SIGHUP: let an active run finish, so that the user can reconnect through a new tunnel
  const onHangUp = () => {
    const terminate = () => process.emit('SIGTERM');
    if (!engine.busy()) terminate();
    else engine.onBusy((busy) => busy || terminate());
  };
  process.on('SIGHUP', onHangUp);
  let removeRedirectFile: Awaited<ReturnType<typeof openBrowser>> | undefined;
  return {
    address: host.address,
    openBrowser: async () => {
      removeRedirectFile = await openBrowser(host.address, folders.home, process.env);
    },
    close: async () => {
      process.off('SIGHUP', onHangUp);
      await removeRedirectFile?.();
      await engine.close();
      await host.close();
    },
  };
}
