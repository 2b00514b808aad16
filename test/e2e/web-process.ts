import { spawn, type ChildProcessByStdio } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import type { Readable } from 'node:stream';
import { buildRenderer } from '../../build/renderer.ts';
import { buildPrograms } from '../../build/programs.ts';

/** The web server in its own process, as `npm start` starts it. */
export interface WebProcess {
  /** Includes the access token. */
  readonly address: string;
  /** Ends it with the given signal, and waits for its end. */
  readonly end: (signal: 'SIGTERM' | 'SIGKILL') => Promise<void>;
}

/** Builds the web server and the UI into a directory. */
export async function buildWebHost(folder: string): Promise<void> {
  await Promise.all([buildPrograms(folder), buildRenderer(join(folder, 'face'))]);
}

/** Starts the built server with these directories for clusters and settings. @throws if it does not start, with its output */
export function startWebHost(
  folder: string,
  { home, config }: { readonly home: string; readonly config: string },
): Promise<WebProcess> {
  return waitUntilServing(
    spawn(process.execPath, [join(folder, 'barque.mjs'), 'web', '--no-browser'], {
      env: { ...process.env, BARQUE_HOME: home, BARQUE_CONFIG: config },
      stdio: ['ignore', 'pipe', 'pipe'],
    }),
  );
}

/** Waits until the server prints its address. @throws if it does not, with its output */
export async function waitUntilServing(child: ChildProcessByStdio<null, Readable, Readable>): Promise<WebProcess> {
  const ended = once(child, 'close').catch(() => undefined);
  let stderr = '';
  child.stderr.setEncoding('utf8').on('data', (text: string) => (stderr = (stderr + text).slice(-4000)));
  for await (const line of createInterface({ input: child.stdout })) {
    const address = / (http:\S+)$/.exec(line)?.[1];
    if (address === undefined) continue;
    child.stdout.resume();
    return {
      address,
      end: async (signal) => {
        child.kill(signal);
        await ended;
      },
    };
  }
  throw new Error(`the web host did not serve:\n${stderr}`);
}
