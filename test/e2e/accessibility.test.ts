import type { Locator } from 'playwright';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { accessMessages } from '../../renderer/features/access/words.ts';
import { bundleToolMessages } from '../../renderer/features/bundle/words.ts';
import { pageMessages } from '../../renderer/features/console/words.ts';
import { clusterMessages } from '../../renderer/locales/cluster.ts';
import { consoleMessages } from '../../renderer/locales/console.ts';
import { operationButtonLabel } from '../../renderer/locales/operations.ts';
import { recoveryMessages } from '../../renderer/locales/recovery.ts';
import { commonMessages } from '../../renderer/locales/shared.ts';
import { pageNames, type Route, routeToHash, type ScreenName, screenNames, welcomeRoute } from '../../renderer/router/route.ts';
import { findLabel, places } from '../fixtures/places.ts';
import { findSeriousA11yViolations, openUi, settle, switchTheme, type UiSession } from './browser.ts';
import { deployPracticeCluster } from './deployed.ts';
import { provideBrowser } from './prerequisites.ts';

const browser = await provideBrowser();
const minute = 60_000;
const { nodes, add, move } = consoleMessages.en;

/** The main dialogs: the page, the button that opens each, and the item to choose if that button opens a menu. */
const dialogs: readonly (readonly [ScreenName, button: string, item?: string])[] = [
  ['node-status', add.openDialogButton],
  ['node-status', nodes.rebootAll],
  ['node-status', pageMessages.en.selection.actionsOf('worker-1'), operationButtonLabel('leave', 'en')],
  ['backups', operationButtonLabel('back-up', 'en')],
  ['certificates', clusterMessages.en.renew],
  ['certificates', operationButtonLabel('extend-ca', 'en')],
  ['upgrade', operationButtonLabel('upgrade', 'en')],
  ['upgrade', commonMessages.en.browse],
  ['upgrade', bundleToolMessages.en.menu, bundleToolMessages.en.tools.delta],
  ['network', move],
  ['security', clusterMessages.en.protect],
  ['security', accessMessages.en.users.open],
  ['security', accessMessages.en.tokens.create],
  ['history', recoveryMessages.en.sync.open],
];

describe.skipIf(browser === undefined)('with a healthy cluster (needs chromium)', { timeout: 5 * minute }, () => {
  let ui: UiSession;
  let dir: string;
  beforeAll(async () => {
    ui = await openUi(browser ?? '');
    dir = await deployPracticeCluster(ui.api, 3, 1);
  }, 5 * minute);
  afterAll(() => ui.close());

  /** Waits until nothing is being loaded. */
  const loaded = async () => {
    await settle(ui.page);
    await expect
      .poll(() => ui.page.locator('.blank[role=status], button[data-loading]').count(), { timeout: 2 * minute })
      .toBe(0);
  };
  const open = async (route: Route) => {
    const hash = routeToHash(route);
    await ui.page.evaluate(`location.hash = ${JSON.stringify(hash)}`);
    await settle(ui.page);
    await ui.page.getByRole('heading', { level: 1 }).first().waitFor();
    await loaded();
  };
  const findViolations = async (): Promise<string[]> => {
    const found: string[] = [];
    for (const theme of ['dark', 'light'] as const) {
      await switchTheme(ui.page, theme);
      found.push(...(await findSeriousA11yViolations(ui.page)).map((violation) => `${theme}: ${violation}`));
    }
    return found;
  };
  /** The text of the page, with that of its first menus. */
  const readPage = async (): Promise<string> => {
    const texts = [await ui.page.getByRole('main').innerText()];
    for (const button of (await ui.page.locator('main button[aria-haspopup=menu]').all()).slice(0, 2)) {
      await button.click();
      const menu = ui.page.locator('[role=menu]:focus-within');
      texts.push(await menu.innerText());
      await ui.page.keyboard.press('Escape');
      await ui.page.getByRole('menu').waitFor({ state: 'detached' });
    }
    return texts.join('\n');
  };

  const pages: readonly (readonly [kind: string, name: string, () => Route])[] = [
    ['start', 'welcome', () => welcomeRoute],
    ...pageNames.map((page) => ['start', page, (): Route => ({ page })] as const),
    ['cluster', 'overview', () => ({ page: 'cluster', dir })],
    ...screenNames.map((step) => ['cluster', step, (): Route => ({ page: 'cluster', dir, step })] as const),
    ['cluster', 'of a node', () => ({ page: 'cluster', dir, step: 'node-status', node: 'master-1' })],
  ];
  test.each(pages)(
    'the %s page %s has its commands, and no serious accessibility problem in either theme',
    async (_, name, route) => {
      await open(route());
      const labels = Object.values(places).flatMap(([place]) =>
        'view' in place && place.view === name && place.when === undefined ? [String(findLabel(place, 'en'))] : [],
      );
      const listMissing = async () => {
        const text = await readPage();
        return labels.filter((label) => !text.includes(label));
      };
      if (labels.length > 0) await expect.poll(listMissing).toEqual([]);
      expect(await findViolations()).toEqual([]);
    },
  );

  const hasFocus = (control: Locator) => control.and(ui.page.locator(':focus')).count();
  test.each(dialogs.map(([step, name, item]) => ({ step, name, item })))(
    'on $step, the dialog of $name has no serious accessibility problem, and returns the focus',
    async ({ step, name, item }) => {
      const { page } = ui;
      await open({ page: 'cluster', dir, step });
      const button = page.getByRole('main').getByRole('button', { name, exact: true });
      await button.press('Enter');
      if (item !== undefined) await page.getByRole('menuitem', { name: item }).press('Enter');
      await page.locator('[role=dialog]:focus-within').waitFor();
      await loaded();
      expect.soft(await findViolations()).toEqual([]);
      await page.keyboard.press('Escape');
      await page.getByRole('dialog').waitFor({ state: 'detached' });
      await expect.poll(() => hasFocus(button)).toBe(1);
    },
  );

  test('no page has had an error', () => expect(ui.pageErrors).toEqual([]));
});
