import type { Locator, Page } from 'playwright';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { openUi, type UiSession } from './browser.ts';
import { provideBrowser } from './prerequisites.ts';
import { recordAnnouncements, findA11yTreeProblems } from './screen-reader.ts';
import { primaryAction } from './page-actions.ts';

const browser = await provideBrowser();
const minute = 60_000;

/** More than the number of focusable elements on any screen. */
const maxTabStops = 80;
/** The properties of an element that are used here. */
interface DomElement {
  readonly ownerDocument: {
    readonly activeElement: unknown;
    readonly defaultView: { readonly getComputedStyle: (element: DomElement) => Readonly<Record<string, string>> };
  };
}
const isFocused = (element: DomElement): boolean => element === element.ownerDocument.activeElement;
/** The styles that show the focus. */
const focusStyles = (element: DomElement): string => {
  const style = element.ownerDocument.defaultView.getComputedStyle(element);
  return ['outlineStyle', 'outlineWidth', 'outlineColor', 'boxShadow', 'borderColor'].map((name) => style[name]).join(' ');
};

/** Moves to an element with the Tab key, and checks that the focus is visible on it, or on `marked`. */
async function tabTo(page: Page, target: Locator, marked = target): Promise<void> {
  await target.waitFor();
  // a dialog focuses its main control
  if (await target.evaluate(isFocused)) return;
  const unfocused = await marked.evaluate(focusStyles);
  for (let stop = 0; stop < maxTabStops; stop++) {
    await page.keyboard.press('Tab');
    if (!(await target.evaluate(isFocused))) continue;
    await expect.poll(() => marked.evaluate(focusStyles)).not.toBe(unfocused);
    return;
  }
  throw new Error(`the Tab key does not lead to ${String(target)}`);
}

/** Presses a control, after checking what a screen reader gets of the page. */
async function press(page: Page, target: Locator): Promise<void> {
  await tabTo(page, target);
  expect.soft(await findA11yTreeProblems(page)).toEqual([]);
  await page.keyboard.press('Enter');
}

/** Adds a node by typing and one by importing, and undoes both. */
async function editNodes(page: Page): Promise<void> {
  const grid = page.getByRole('grid');
  const row = (text: RegExp) => grid.getByRole('row', { name: text });
  await tabTo(page, grid, grid.locator('.active'));
  for (const key of ['Control+End', 'Home']) await page.keyboard.press(key);
  await page.keyboard.type('db-9');
  await page.keyboard.press('Tab');
  await page.keyboard.type('10.0.0.300\n');
  await row(/db-9 10.0.0.300/).waitFor();
  await page.keyboard.press('ArrowUp');
  await page.locator('.row-problems li').waitFor();
  for (const key of ['Control+z', 'Control+z']) await page.keyboard.press(key);
  await row(/db-9/).waitFor({ state: 'detached' });

  await press(page, page.getByRole('button', { name: 'Import' }));
  await page.locator('[role=menu]:focus-within').waitFor();
  await page.keyboard.press('ArrowDown');
  await page.keyboard.press('Enter');
  await page.locator('[role=dialog] textarea:focus').waitFor();
  await page.keyboard.insertText('[kube_node]\ndb-8 ansible_host=127.0.0.1 ansible_port=1 ip=10.90.9.9');
  await press(page, page.getByRole('button', { name: 'Add 1 node' }));
  // nothing listens on that port; undoing the row must clear the failure
  await row(/db-8.*failed/).waitFor();
  await press(page, page.getByRole('button', { name: 'Undo' }));
  await page.locator('.rail a[href$="/nodes"][data-state=done]').waitFor();
}

describe.skipIf(browser === undefined)('the UI without a mouse (needs chromium)', () => {
  let ui: UiSession;
  beforeAll(async () => {
    ui = await openUi(browser ?? '');
  }, minute);
  afterAll(() => ui.close());

  test(
    'works by keyboard alone, from the welcome page through a simulated deployment to the handover page and the overview',
    async () => {
      const { page } = ui;
      const announced = await recordAnnouncements(page);
      await press(page, page.getByRole('link', { name: 'Start practice' }));
      await page.getByRole('heading', { name: 'Practice mode' }).waitFor();
      const speed = page.getByRole('combobox', { name: 'Speed' });
      await press(page, speed);
      await page.getByRole('option', { name: 'Fifty times as fast', exact: true }).waitFor();
      await page.keyboard.press('End');
      await page.keyboard.press('Enter');
      await press(page, primaryAction(page));

      await page.getByText('Verified: all files').waitFor();
      await press(page, primaryAction(page));

      await press(page, page.getByRole('button', { name: /^Accept all/ }));
      await page.locator('.rail a[href$="/nodes"][data-state=done]').waitFor();
      await editNodes(page);
      await press(page, primaryAction(page));

      await tabTo(page, page.getByRole('textbox', { name: 'Service CIDR', exact: true }));
      await page.keyboard.type('10.112.0.0/12');
      await page.locator('.topology', { hasText: '10.112.0.0/12' }).waitFor();
      await press(page, primaryAction(page));

      await page.getByText('No problems found').waitFor();
      await press(page, primaryAction(page));

      await page.locator('.planned').first().waitFor();
      await tabTo(page, page.getByRole('textbox', { name: 'Cluster name' }));
      await page.keyboard.type(await page.locator('.header .name').innerText());
      await press(page, primaryAction(page));

      const matrix = page.locator('.matrix [tabindex="0"]').first();
      await tabTo(page, matrix);
      await page.keyboard.press('ArrowDown');
      await page.keyboard.press('ArrowRight');
      await page.keyboard.press('Enter');
      await page.getByRole('region', { name: /^(master|worker)-\d/ }).waitFor();

      const handOver = page.getByRole('link', { name: 'Go to the hand-over' });
      await handOver.waitFor({ timeout: 3 * minute });
      await page
        .getByRole('status')
        .filter({ hasText: /^Cluster deployed (\d+) of \1 steps$/ })
        .waitFor();
      await press(page, handOver);
      await page.locator('.report').waitFor();

      await press(page, page.getByRole('link', { name: 'Overview', exact: true }));
      await page.locator('.seen-state .chip.ok').waitFor();
      const refreshButton = page.getByRole('button', { name: /^(Check again|Cancel)$/ });
      await press(page, refreshButton);
      // the button keeps the focus during the request, so it can be pressed again
      await page.getByRole('button', { name: 'Check again' }).waitFor();
      expect(await refreshButton.evaluate(isFocused)).toBe(true);
      const announcements = (await announced()).join('\n');
      for (const pattern of [
        /Verified: all/,
        /5 of 5 connected/,
        /Address: An IPv4/,
        /Saved/,
        /No problems found/,
        /0 of \d+ steps/,
        /healthy/,
      ])
        expect(announcements).toMatch(pattern);
      expect(ui.pageErrors).toEqual([]);
    },
    6 * minute,
  );
});
