import { openEngine } from '../engine/api/engine.ts';
import { foldersOf } from '../engine/api/folders.ts';
import { openBrowser } from './open-browser.ts';
import { serveWeb, type WebOptions } from './server.ts';

/** An engine, and the server through which a browser reaches it. */
export interface WebApplication {
  readonly address: string;
  readonly openBrowser: () => Promise<void>;
  /** Interrupts the engine's runs, and stops the server. */
  readonly close: () => Promise<void>;
}

/** Starts an engine and serves the interface for it. @throws the error of listening on the port */
export async function launchWeb({ version, ...options }: WebOptions & { readonly version: string }): Promise<WebApplication> {
  const folders = foldersOf(process.env);
  const engine = openEngine({ ...folders, host: 'web', version });
  const host = await serveWeb(engine.api, options).catch(async (error: unknown) => {
    await engine.close();
    throw error;
  });
  // the terminal of an SSH session hangs up when the connection breaks: a run goes on, and the next tunnel leads to it
  const hangUp = () => {
    const end = () => process.emit('SIGTERM');
    if (!engine.busy()) end();
    else engine.onBusy((busy) => busy || end());
  };
  process.on('SIGHUP', hangUp);
  let tidy: Awaited<ReturnType<typeof openBrowser>> | undefined;
  return {
    address: host.address,
    openBrowser: async () => {
      tidy = await openBrowser(host.address, folders.home, process.env);
    },
    close: async () => {
      process.off('SIGHUP', hangUp);
      await tidy?.();
      await engine.close();
      await host.close();
    },
  };
}
