import { spawn } from 'node:child_process';
import { existsSync } from 'node:fs';

/** An X display, and how to close it. */
export interface Screen {
  readonly display: string;
  readonly close: () => void;
}

/** The current display, or a virtual one (Xvfb); undefined if there is neither. */
export async function openScreen(): Promise<Screen | undefined> {
  const current = process.env['DISPLAY'];
  if (current) return { display: current, close: () => undefined };
  if (!existsSync('/usr/bin/Xvfb')) return undefined;
  const server = spawn('/usr/bin/Xvfb', ['-displayfd', '3', '-screen', '0', '1600x1000x24', '-nolisten', 'tcp'], {
    stdio: ['ignore', 'ignore', 'ignore', 'pipe'],
  });
  const displayFd = server.stdio[3];
  const display = await new Promise<string | undefined>((resolve) => {
    displayFd?.once('data', (data) => resolve(`:${String(data).trim()}`));
    server.once('exit', () => resolve(undefined));
  });
  return display === undefined ? undefined : { display, close: () => server.kill() };
}
