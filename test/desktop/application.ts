import { spawn } from 'node:child_process';
import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { chromium, type Page } from 'playwright';

/** The directory of an Electron runtime on this machine: the given one, or else the installed one; undefined if there is none. */
export function electronRuntime(): string | undefined {
  const override = process.env['ELECTRON_OVERRIDE_DIST_PATH'];
  const installed = join(dirname(import.meta.dirname), '..', 'node_modules', 'electron', 'dist');
  return [override, installed].find((folder) => folder && existsSync(join(folder, 'version')));
}

/** The running desktop application. */
export interface Desktop {
  readonly page: Page;
  /** Resolves with its exit code. */
  readonly ended: Promise<number | null>;
  readonly kill: () => void;
}

/** Starts the packaged application on an X display, with its own directories, and attaches to its window over the DevTools protocol. */
export async function startApplication(
  program: string,
  { display, home, config }: { readonly display: string; readonly home: string; readonly config: string },
): Promise<Desktop> {
  const isRoot = process.getuid?.() === 0;
  const application = spawn(program, [...(isRoot ? ['--no-sandbox'] : []), '--remote-debugging-port=0'], {
    env: { ...process.env, DISPLAY: display, BARQUE_HOME: home, BARQUE_CONFIG: config },
    stdio: ['ignore', 'ignore', 'pipe'],
  });
  const ended = new Promise<number | null>((resolve) => application.once('exit', resolve));
  const devToolsUrl = await new Promise<string>((resolve, reject) => {
    let stderr = '';
    application.stderr.on('data', (data) => {
      stderr += String(data);
      const address = /DevTools listening on (ws:\S+)/.exec(stderr)?.[1];
      if (address !== undefined) resolve(address);
    });
    void ended.then((code) => reject(new Error(`the application ended with ${code}: ${stderr}`)));
  });
  const browser = await chromium.connectOverCDP(devToolsUrl);
  const [context] = browser.contexts();
  const page = context?.pages()[0] ?? (await context?.waitForEvent('page'));
  if (page === undefined) throw new Error('the application has no window');
  await page.waitForURL('app://barque/');
  await page.waitForLoadState();
  return { page, ended, kill: () => application.kill('SIGKILL') };
}
