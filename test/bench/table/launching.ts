// How long the packages of `npm run dist` take to start.
import { spawn } from 'node:child_process';
import { join } from 'node:path';
import type { Page } from 'playwright';
import manifest from '../../../package.json' with { type: 'json' };
import { startApplication } from '../../desktop/application.ts';
import { openScreen } from '../../desktop/screen.ts';
import { launchBrowser, newPage } from '../../e2e/browser.ts';
import { provideBrowser } from '../../e2e/prerequisites.ts';
import { waitUntilServing } from '../../e2e/web-process.ts';
import { run } from '../../lab/command.ts';
import type { Stage } from '../../lab/scenarios/stage.ts';
import { type Part, quickRuns, repeatRuns, measureSeconds } from './part.ts';

/** Unpacks an archive that `npm run dist` has built, and returns the path of its binary. */
async function unpackArchive(stage: Stage, program: 'barque' | 'barque-desktop'): Promise<string> {
  const folder = await stage.directory();
  const archive = join('dist', 'packages', `${program}-${manifest.version}-linux-${process.arch}.tar.gz`);
  await run('tar', ['-xzf', archive, '--strip-components=1', '-C', folder]);
  return join(folder, program);
}

/** The seconds from `from` (ms since the epoch) until the page's first contentful paint. */
async function secondsToFirstPaint(page: Page, from: number): Promise<number> {
  await page.locator('h1').waitFor();
  const at = await page.evaluate<number>(`new Promise((resolve) => {
    new PerformanceObserver((list) => {
      for (const { name, startTime } of list.getEntries())
        if (name === 'first-contentful-paint') resolve(performance.timeOrigin + startTime);
    }).observe({ type: 'paint', buffered: true });
  })`);
  return (at - from) / 1000;
}

async function measureWebStart(stage: Stage, program: string): Promise<number[]> {
  const browser = await launchBrowser((await provideBrowser()) ?? '');
  try {
    return await repeatRuns(quickRuns, async () => {
      const page = await newPage(browser);
      const env = { ...process.env, BARQUE_HOME: await stage.directory(), BARQUE_CONFIG: await stage.directory() };
      const from = Date.now();
      const web = await waitUntilServing(spawn(program, ['web', '--no-browser'], { env, stdio: ['ignore', 'pipe', 'pipe'] }));
      try {
        await page.goto(web.address);
        return await secondsToFirstPaint(page, from);
      } finally {
        await page.close();
        await web.end('SIGTERM');
      }
    });
  } finally {
    await browser.close();
  }
}

async function measureDesktopStart(stage: Stage, program: string): Promise<number[]> {
  const screen = await openScreen();
  if (screen === undefined) throw new Error('neither a screen nor Xvfb here');
  try {
    return await repeatRuns(quickRuns, async () => {
      const environment = { display: screen.display, home: await stage.directory(), config: await stage.directory() };
      const from = Date.now();
      const { page, kill, ended } = await startApplication(program, environment);
      try {
        return await secondsToFirstPaint(page, from);
      } finally {
        kill();
        await ended;
      }
    });
  } finally {
    screen.close();
  }
}

export const startupParts: readonly Part[] = [
  {
    topic: 'launch',
    tool: 'barque',
    needsLab: false,
    measure: async (stage) => {
      const [barque, desktop] = [await unpackArchive(stage, 'barque'), await unpackArchive(stage, 'barque-desktop')];
      return {
        command: await repeatRuns(quickRuns, () => measureSeconds(() => run(barque, ['--version']))),
        browser: await measureWebStart(stage, barque),
        window: await measureDesktopStart(stage, desktop),
      };
    },
  },
];
