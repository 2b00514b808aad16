import type { Browser, Locator, Page } from 'playwright';
import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import { diagnosticsMessages } from '../../renderer/features/diagnostics/words.ts';
import { consoleMessages } from '../../renderer/locales/console.ts';
import { handoverMessages } from '../../renderer/locales/handover.ts';
import { operationButtonLabel, operationDialogMessages } from '../../renderer/locales/operations.ts';
import { overviewMessages } from '../../renderer/locales/overview.ts';
import { shellMessages } from '../../renderer/locales/shell.ts';
import { consolePages } from '../../renderer/router/console-pages.ts';
import { captureScreen, collectPageErrors, findSeriousA11yViolations, launchBrowser, newPage } from './browser.ts';
import { openStep } from './deployed.ts';
import { type MockUiServer, serveMockUi } from './mock-ui-server.ts';
import { chooseAction, countClicks, mapPart, nextStep, openPage } from './page-actions.ts';
import { provideBrowser } from './prerequisites.ts';

const browser = await provideBrowser();
const dir = '/srv/barque/demo';
const timeout = 3 * 60_000;
const { actions, map, openItems } = overviewMessages.en;
const messages = consoleMessages.en;

describe.skipIf(browser === undefined)('the overview of 500 nodes, with a lost master (needs chromium)', { timeout }, () => {
  let instance: Browser;
  let server: MockUiServer;
  let page: Page;
  let pageErrors: readonly string[];
  beforeAll(async () => {
    server = await serveMockUi();
    instance = await launchBrowser(browser ?? '');
    page = await newPage(instance);
    pageErrors = collectPageErrors(page);
    await page.goto(`${server.url}?nodes=500&begin&steps=1&rate=40000`);
    await page.locator('.clusters').waitFor();
    await openStep(page, dir, 'deploy');
    await page.locator('.rail a.latest-run').waitFor();
  }, timeout);
  afterAll(async () => {
    await instance.close();
    await server.close();
    expect(pageErrors).toEqual([]);
  });
  beforeEach(async () => {
    if ((await dialog().count()) > 0) await page.keyboard.press('Escape');
    await dialog().waitFor({ state: 'detached' });
    await openStep(page, dir);
    await page.locator('.gauge.warn').waitFor();
  }, timeout);
  const dialog = () => page.getByRole('dialog');
  const button = (name: string | RegExp) => page.getByRole('button', { name }).first();

  test('shows each fault on its host or path, counts them in the menu, and has one next step', async () => {
    await mapPart(page, 'm3').getByRole('button', { name: 'The host is unreachable' }).waitFor();
    await mapPart(page, 'm1').getByText(map.vip).waitFor();
    await mapPart(page, map.network).getByText('w7 → m1, m2, m3 · TCP 6443').waitFor();
    const workers = mapPart(page, map.workers);
    await workers.getByText(map.ready(492, 497)).waitFor();
    expect([await workers.getByRole('group').count(), await workers.locator('.squares .bad').count()]).toEqual([3, 5]);
    const nodes = page.getByRole('navigation').getByRole('link', { name: consolePages['node-status'].title.en, exact: true });
    expect(await nodes.getAttribute('aria-description')).toBe(openItems(6));
    await expect
      .poll(() => page.locator('main [data-variant=filled]').allInnerTexts())
      .toEqual([operationDialogMessages.en.replace]);
    await captureScreen(page, 'overview-500', '.cluster-map', 'stage');
    await button(actions.open).click();
    expect(await findSeriousA11yViolations(page)).toEqual([]);
    await page.keyboard.press('Escape');
  });

  const inSequence = (first: () => Promise<void>, next: () => Locator) => () => first().then(() => next().click());
  const tasks: readonly (readonly [task: string, clicks: number, act: () => Promise<void>, reached: () => Locator])[] = [
    ['replace a lost master', 1, () => nextStep(page).getByRole('button').click(), dialog],
    [
      'follow the advice of a finding',
      1,
      () => page.getByRole('cell').getByRole('button', { name: messages.move }).click(),
      dialog,
    ],
    ['renew the certificates', 2, () => chooseAction(page, actions.renew), dialog],
    ['change the VIP', 2, () => chooseAction(page, messages.move), dialog],
    ['reboot all hosts', 2, () => chooseAction(page, messages.nodes.rebootAll), dialog],
    ['add a node', 2, () => chooseAction(page, messages.add.openDialogButton), dialog],
    ['back up', 2, () => chooseAction(page, operationButtonLabel('back-up', 'en')), dialog],
    [
      'restore',
      3,
      inSequence(
        () => chooseAction(page, actions.restore),
        () => button(operationButtonLabel('restore', 'en')),
      ),
      dialog,
    ],
    [
      'upgrade',
      2,
      inSequence(
        () => openPage(page, consolePages.upgrade.title.en),
        () => button(operationButtonLabel('upgrade', 'en')),
      ),
      dialog,
    ],
    [
      'find why a pod fails',
      2,
      inSequence(
        () => page.getByRole('link', { name: diagnosticsMessages.en.banner.open }).click(),
        () => page.locator('.failing a[href*="/diagnostics/"]').first(),
      ),
      () => page.locator('.pod-cause'),
    ],
    ['hand over', 1, () => openPage(page, shellMessages.en.steps['hand-over']), () => button(handoverMessages.en.createDocument)],
  ];
  test.each(tasks)('to %s takes %i clicks', async (_, clicks, act, reached) => {
    expect(await countClicks(page, act)).toBe(clicks);
    await reached().first().waitFor();
  });
});
