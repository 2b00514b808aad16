import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { WebSocketRoute } from 'playwright';
import { describe, expect, test } from 'vitest';
import { launch, newPage, openFace, photograph, savedBy, seriousFaults } from './face.ts';
import { provideBrowser } from './needs.ts';
import {
  awaitHandOver,
  beginAndPause,
  check,
  confirm,
  expectLost,
  expectNothingComparedBeside,
  expectPaused,
  goOn,
  lookAtPaused,
  type Look,
  practise,
  resumeInterrupted,
  walk,
} from './walk.ts';
import { buildWebHost, startWebHost } from './web-process.ts';

const browser = await provideBrowser();
const minute = 60_000;

describe.skipIf(browser === undefined)('the browser UI in practice mode (needs chromium)', () => {
  test(
    'works from the first click to the report, with screenshots of every screen and without serious accessibility problems',
    async () => {
      const { page, complaints: pageErrors, close } = await openFace(browser ?? '');
      try {
        const faults: string[] = [];
        const checkScreen: Look = async (screen, readySelector) => {
          await photograph(page, screen, readySelector);
          faults.push(...(await seriousFaults(page)).map((fault) => `${screen}: ${fault}`));
        };
        await walk({ page, saved: (click) => savedBy(page, click) }, { speed: 'Ten times as fast' }, checkScreen);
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
      const { page, close } = await openFace(browser ?? '');
      try {
        await practise(page, { speed: 'Fifty times as fast' });
        await page.getByRole('button', { name: 'Inject a fault…' }).click();
        const dialog = page.getByRole('dialog');
        await dialog.getByRole('combobox', { name: 'Host' }).click();
        await page.getByRole('option', { name: 'master-2' }).click();
        await dialog.getByRole('button', { name: 'Inject' }).click();
        await dialog.getByRole('cell', { name: 'master-2' }).waitFor();
        await photograph(page, 'faults', '[role=dialog]');
        await page.keyboard.press('Escape');
        await check(page);
        await confirm(page);
        const card = page.getByRole('alert').getByRole('article').first();
        await card.waitFor({ timeout: 3 * minute });
        await expect.poll(() => card.locator('.host').innerText()).toBe('master-2');
        await card.locator('.remedies li').first().waitFor();
        // without the pointer on a cell, the line below the matrix describes the failed one
        await page.mouse.move(0, 0);
        await page.locator('#cell-detail', { hasText: /^master-2/ }).waitFor();
        await page.locator('.matrix .cell.failed').first().click();
        await page.getByRole('region', { name: /^master-2/ }).waitFor();
        await photograph(page, 'problem', '.problem');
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
      const { page, address, close } = await openFace(browser ?? '');
      try {
        const sockets: WebSocketRoute[] = [];
        await page.routeWebSocket(/\/engine$/, (socket) => {
          socket.connectToServer();
          sockets.push(socket);
        });
        await page.reload();
        const before = await beginAndPause(page);
        await page.context().setOffline(true);
        await sockets.at(-1)?.close();
        await expectLost(page);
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
        await page
          .getByRole('alert', { name: 'No connection to Barque' })
          .getByText('Open the address that Barque prints')
          .waitFor();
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
      const browsers = [await launch(browser ?? '')];
      const openNewBrowser = async () => {
        await browsers.at(-1)?.close();
        const opened = await launch(browser ?? '');
        browsers.push(opened);
        const page = await newPage(opened);
        await page.goto(web.address);
        return page;
      };
      try {
        let page = await openNewBrowser();
        const before = await beginAndPause(page);
        await page.reload();
        await expectPaused(page, before);
        await expectNothingComparedBeside(page);
        await expectPaused(page, before);

        // Another browser needs the access token, and then shows the run.
        page = await openNewBrowser();
        await lookAtPaused(page, (screen, readySelector) => photograph(page, screen, readySelector));
        await expectPaused(page, before);

        await goOn(page);
        await web.end('SIGKILL');
        await expectLost(page);
        await photograph(page, 'engine-gone', '.problem');
        web = await startWebHost(programDir, folders);
        page = await openNewBrowser();
        await resumeInterrupted(page, before, (screen, readySelector) => photograph(page, screen, readySelector));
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
