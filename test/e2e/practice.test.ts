import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { WebSocketRoute } from 'playwright';
import { describe, expect, test } from 'vitest';
import { launchBrowser, newPage, openUi, captureScreen, captureDownload, findSeriousA11yViolations } from './browser.ts';
import { provideBrowser } from './prerequisites.ts';
import {
  awaitHandOver,
  startAndPause,
  openChecks,
  confirmDeployment,
  expectDisconnected,
  expectConfirmLinksToRun,
  expectPaused,
  continueRun,
  openPausedRun,
  type ScreenVisitor,
  startPracticeCluster,
  resumeInterrupted,
  visitAllScreens,
} from './page-actions.ts';
import { buildWebHost, startWebHost } from './web-process.ts';

const browser = await provideBrowser();
const minute = 60_000;

describe.skipIf(browser === undefined)('the browser UI with simulated hosts (needs chromium)', () => {
  test(
    'works from the first click to the report, with screenshots of every screen and without serious accessibility problems',
    async () => {
      const { page, pageErrors, close } = await openUi(browser ?? '');
      try {
        const faults: string[] = [];
        const checkScreen: ScreenVisitor = async (screen, readySelector) => {
          await captureScreen(page, screen, readySelector);
          faults.push(...(await findSeriousA11yViolations(page)).map((fault) => `${screen}: ${fault}`));
        };
        await visitAllScreens(
          { page, saved: (click) => captureDownload(page, click) },
          { speed: 'Ten times as fast' },
          checkScreen,
        );
        expect(faults).toEqual([]);
        expect(pageErrors).toEqual([]);
      } finally {
        await close();
      }
    },
    6 * minute,
  );

  test(
    'shows the problem of a failed join with its remedy, and finishes after trying again',
    async () => {
      const { page, close } = await openUi(browser ?? '');
      try {
        await startPracticeCluster(page, { speed: 'Fifty times as fast' });
        await page.getByRole('button', { name: 'Inject a fault…' }).click();
        const dialog = page.getByRole('dialog');
        await dialog.getByRole('combobox', { name: 'Host' }).click();
        await page.getByRole('option', { name: 'master-2' }).click();
        await dialog.getByRole('button', { name: 'Inject' }).click();
        await dialog.getByRole('cell', { name: 'master-2' }).waitFor();
        await captureScreen(page, 'faults', '[role=dialog]');
        await page.keyboard.press('Escape');
        await openChecks(page);
        await confirmDeployment(page);
        const card = page.getByRole('alert').getByRole('article').first();
        await card.waitFor({ timeout: 3 * minute });
        await expect.poll(() => card.locator('.host').innerText()).toBe('master-2');
        await card.locator('.remedies li').first().waitFor();
        // without the pointer on a cell, the line below the matrix describes the failed one
        await page.mouse.move(0, 0);
        await page.locator('#cell-detail', { hasText: /^master-2/ }).waitFor();
        await page.locator('.matrix .cell.failed').first().click();
        await page.getByRole('region', { name: /^master-2/ }).waitFor();
        await captureScreen(page, 'problem', '.problem');
        await expect.poll(() => card.locator('h3').innerText()).toMatch(/kubeadm join$/);
        const etcdTicks = () => page.locator('.matrix .cell[aria-label*=", etcd: "]:is(.changed, .satisfied)').count();
        expect(await etcdTicks()).toBe(3);
        await card.getByRole('button', { name: 'Repair the simulated fault' }).click();
        await page.getByRole('heading', { name: 'Cluster deployed' }).waitFor({ timeout: 3 * minute });
        await page.getByText(/ since the first of 2 attempts$/).waitFor();
        expect(await etcdTicks()).toBe(3);
      } finally {
        await close();
      }
    },
    6 * minute,
  );

  test(
    'reports a disconnected engine without other errors, and shows the run again at the printed URL',
    async () => {
      const { page, address, close } = await openUi(browser ?? '');
      try {
        const sockets: WebSocketRoute[] = [];
        await page.routeWebSocket(/\/engine$/, (socket) => {
          socket.connectToServer();
          sockets.push(socket);
        });
        await page.reload();
        const before = await startAndPause(page);
        await page.context().setOffline(true);
        await sockets.at(-1)?.close();
        await expectDisconnected(page);
        await page.context().setOffline(false);
        await page.goto('about:blank');
        await page.goto(address);
        await page.getByRole('link', { name: 'Open the run' }).click();
        await expectPaused(page, before);
        // a page that sends no requests notices it too
        await page.getByRole('link', { name: /^Barque/ }).click();
        await page.getByRole('link', { name: /^Handbook/ }).click();
        await page.locator('.chapter').waitFor();
        await sockets.at(-1)?.close();
        await page.getByRole('alert', { name: 'No connection to Barque' }).getByText('Open the URL that Barque prints').waitFor();
      } finally {
        await close();
      }
    },
    6 * minute,
  );

  test(
    'shows the run again after a reload, after closing the browser and after the web server was killed',
    async () => {
      const folder = await mkdtemp(join(tmpdir(), 'barque-back-'));
      const programDir = join(folder, 'program');
      const folders = { home: join(folder, 'home'), config: join(folder, 'config') };
      await buildWebHost(programDir);
      let web = await startWebHost(programDir, folders);
      const browsers = [await launchBrowser(browser ?? '')];
      const openNewBrowser = async () => {
        await browsers.at(-1)?.close();
        const opened = await launchBrowser(browser ?? '');
        browsers.push(opened);
        const page = await newPage(opened);
        await page.goto(web.address);
        return page;
      };
      try {
        let page = await openNewBrowser();
        const before = await startAndPause(page);
        await page.reload();
        await expectPaused(page, before);
        await expectConfirmLinksToRun(page);
        await expectPaused(page, before);

        // Another browser needs the access token, and then shows the run.
        page = await openNewBrowser();
        await openPausedRun(page, (screen, readySelector) => captureScreen(page, screen, readySelector));
        await expectPaused(page, before);

        await continueRun(page);
        await web.end('SIGKILL');
        await expectDisconnected(page);
        await captureScreen(page, 'engine-gone', '.problem');
        web = await startWebHost(programDir, folders);
        page = await openNewBrowser();
        await resumeInterrupted(page, before, (screen, readySelector) => captureScreen(page, screen, readySelector));
        await awaitHandOver(page);
      } finally {
        await browsers.at(-1)?.close();
        await web.end('SIGKILL');
        await rm(folder, { recursive: true, force: true });
      }
    },
    6 * minute,
  );
});
