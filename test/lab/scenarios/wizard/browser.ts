import { spawn } from 'node:child_process';
import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { chromium, type Page } from 'playwright';
import { collectPageErrors } from '../../../e2e/browser.ts';
import { waitUntilServing, type WebProcess } from '../../../e2e/web-process.ts';
import { argvInLab, type Lab } from '../../lab.ts';
import { program, trustedKeysEnv } from '../barque.ts';
import type { Stage } from '../stage.ts';

/** The time limit for a screen that waits for hosts; runs have a longer one. */
const screenTimeoutMs = 60_000;

export interface OpenWizard {
  readonly page: Page;
  /** Errors of the page, and violations of its content security policy. */
  readonly pageErrors: readonly string[];
  readonly close: () => Promise<void>;
}

/**
 * The web server in the lab's network, with a browser there, because that network has its own loopback.
 * @param directory an empty directory for the operator
 * @param startServer by default, the built program's `barque web`
 * @throws if the server does not start, with its output
 */
export async function openWizard(
  { lab, signal }: Stage,
  browser: string,
  directory: string,
  startServer = () => startHost(lab, directory, signal),
): Promise<OpenWizard> {
  const host = await startServer();
  try {
    const opened = await chromium.launch({
      executablePath: await writeBrowserWrapper(lab, browser, directory),
      args: ['--no-sandbox'],
    });
    const end = () => void opened.close();
    signal.addEventListener('abort', end, { once: true });
    const context = await opened.newContext({
      viewport: { width: 1280, height: 720 },
      locale: 'en-GB',
      reducedMotion: 'reduce',
      permissions: ['clipboard-read', 'clipboard-write'],
    });
    context.setDefaultTimeout(screenTimeoutMs);
    const page = await context.newPage();
    const pageErrors = collectPageErrors(page);
    await page.goto(host.address);
    return {
      page,
      pageErrors,
      close: async () => {
        signal.removeEventListener('abort', end);
        await opened.close();
        await host.end('SIGTERM');
      },
    };
  } catch (error) {
    await host.end('SIGTERM');
    throw error;
  }
}

/** Writes a script that starts the browser in the lab's network, because Playwright accepts only an executable's path. */
async function writeBrowserWrapper(lab: Lab, browser: string, directory: string): Promise<string> {
  const path = join(directory, 'browser-in-lab');
  const quotedArgs = argvInLab(lab, [browser]).map((word) => `'${word.replaceAll("'", `'\\''`)}'`);
  await writeFile(path, `#!/bin/sh\nexec ${quotedArgs.join(' ')} "$@"\n`, { mode: 0o700 });
  return path;
}

async function startHost(lab: Lab, directory: string, signal: AbortSignal): Promise<WebProcess> {
  const [file, ...argv] = argvInLab(lab, [process.execPath, program, 'web', '--no-browser']);
  const config = join(directory, 'config');
  await mkdir(config);
  const env = { ...process.env, ...trustedKeysEnv(lab), HOME: directory, BARQUE_HOME: directory, BARQUE_CONFIG: config };
  return waitUntilServing(spawn(file, argv, { stdio: ['ignore', 'pipe', 'pipe'], env, signal }));
}
