import type { Browser, Locator, Page } from 'playwright';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { addOnIds } from '../../shared/components/chosen.ts';
import { listSettings } from '../../renderer/components/settings.ts';
import { gridColumns } from '../../renderer/features/nodes/grid-model.ts';
import { consoleMessages } from '../../renderer/locales/console.ts';
import { routeToHash, type Route } from '../../renderer/router/route.ts';
import {
  collectPageErrors,
  launchBrowser,
  newPage,
  captureScreen,
  captureDownload,
  findSeriousA11yViolations,
} from './browser.ts';
import { chooseAction } from './page-actions.ts';
import { provideBrowser } from './prerequisites.ts';
import { findA11yTreeProblems } from './screen-reader.ts';
import { serveMockUi, type MockUiServer } from './mock-ui-server.ts';

const browser = await provideBrowser();
const minute = 60_000;
const dir = '/srv/barque/demo';
const undeployed = '/srv/barque/real';

/** The screens, each with a selector that matches once it is complete. */
const screens: readonly (readonly [name: string, route: Route, settled: string])[] = [
  ['welcome', { page: 'welcome' }, '.clusters'],
  ['practice', { page: 'practice' }, '.fields'],
  ['open', { page: 'open' }, '.picker, form'],
  ['survey', { page: 'survey' }, 'form'],
  ['make-package', { page: 'make-package' }, 'form'],
  ['handbook', { page: 'handbook' }, '.chapter'],
  ['troubleshooting', { page: 'troubleshooting' }, '.entries'],
  ['package', { page: 'cluster', dir, step: 'package' }, '.facts'],
  ['nodes', { page: 'cluster', dir, step: 'nodes' }, '[role=grid]'],
  ['network', { page: 'cluster', dir, step: 'network' }, '.topology'],
  ['confirm', { page: 'cluster', dir: undeployed, step: 'confirm' }, '.planned'],
  ['overview', { page: 'cluster', dir }, '.seen-state'],
  ['node-status', { page: 'cluster', dir, step: 'node-status' }, '.node-row'],
  ['node', { page: 'cluster', dir, step: 'node-status', node: 'm1' }, '.failing'],
  ['diagnostics', { page: 'cluster', dir, step: 'diagnostics' }, '.failing'],
  ['pod', { page: 'cluster', dir, step: 'diagnostics', pod: 'shop/web' }, '.log .line'],
  ['backups', { page: 'cluster', dir, step: 'backups' }, 'tbody tr'],
  ['drill', { page: 'cluster', dir, step: 'drill' }, '.drill-timelines svg'],
  ['hand-over', { page: 'cluster', dir, step: 'hand-over' }, '.report'],
  ['run', { page: 'cluster', dir, step: 'deploy' }, '.matrix'],
];

describe.skipIf(browser === undefined)('the screens with a mock engine (needs chromium)', () => {
  let instance: Browser;
  let server: MockUiServer;
  let page: Page;
  let pageErrors: readonly string[];
  beforeAll(async () => {
    server = await serveMockUi();
    instance = await launchBrowser(browser ?? '');
    page = await newPage(instance);
    pageErrors = collectPageErrors(page);
    await page.goto(`${server.url}?nodes=30&begin&steps=2&rate=4000`);
    await page.locator('.clusters').waitFor();
  }, 2 * minute);
  afterAll(async () => {
    await instance.close();
    await server.close();
  });
  const open = (route: Route) => page.evaluate(`window.location.hash = ${JSON.stringify(routeToHash(route))}`);

  test.each(screens)(
    '%s fits into the window in both languages and themes, and has no serious accessibility problem',
    async (name, route, readySelector) => {
      await open(route);
      await page.locator(readySelector).first().waitFor();
      await captureScreen(page, name, readySelector, 'stage');
      expect(await findSeriousA11yViolations(page)).toEqual([]);
      expect(await findA11yTreeProblems(page)).toEqual([]);
      expect(pageErrors).toEqual([]);
    },
    3 * minute,
  );

  test(
    'a repair shows a manual edit once, as a diff, and undoes it only on request',
    async () => {
      await open({ page: 'cluster', dir });
      await chooseAction(page, consoleMessages.en.repair);
      const dialog = page.getByRole('dialog');
      const keptEdits = dialog.getByRole('list', { name: 'Manual edits that are kept' }).getByRole('listitem');
      await expect.poll(() => keptEdits.locator('.added').innerText()).toContain('--profiling=<b>true</b>');
      expect([await keptEdits.count(), await dialog.getByRole('button', { name: 'Repair' }).isDisabled()]).toEqual([1, true]);
      await dialog.getByLabel('Discard manual edits').check();
      await dialog.getByRole('list', { name: 'Manual edits that will be discarded' }).waitFor();
      expect(await dialog.getByRole('button', { name: 'Repair and discard the edits' }).isEnabled()).toBe(true);
      await captureScreen(page, 'repair-edit', '.diff', 'stage');
      await dialog.getByRole('button', { name: 'Cancel' }).click();
    },
    3 * minute,
  );

  test(
    'the title is at the same place on every screen, however wide its content is',
    async () => {
      await page.setViewportSize({ width: 1920, height: 1080 });
      const positions = new Set<number>();
      for (const [, route] of screens.filter(([, { page: pageName }]) => pageName === 'cluster')) {
        await open(route);
        await page.locator('h1').waitFor();
        positions.add(Math.round((await page.locator('h1').boundingBox())?.x ?? -1));
      }
      expect([...positions]).toHaveLength(1);
    },
    minute,
  );

  test(
    'a handbook search opens the section, and the back button returns to the previous section',
    async () => {
      await open({ page: 'handbook', chapter: 'security' });
      const title = page.locator('.chapter h2');
      await title.filter({ hasText: /^(Security|安全)$/ }).waitFor();
      await page.locator('input[type=search]').fill('haproxy.tar.zst');
      await page.locator('.handbook [role=status]').waitFor();
      await page.locator('input[type=search]').fill('replace m2');
      await page.locator('.found-sections a').first().click();
      await title.filter({ hasText: /^(Common tasks|常见任务)$/ }).waitFor();
      await expect.poll(() => page.locator('.chapter :is(h3, h4):focus').count()).toBe(1);
      await page.goBack();
      await title.filter({ hasText: /^(Security|安全)$/ }).waitFor();
    },
    minute,
  );

  test(
    'the troubleshooting page explains a pasted log, and finds a message by its text',
    async () => {
      await open({ page: 'troubleshooting' });
      const field = page.locator('textarea:visible');
      await field.fill('starting\nmkdir /var/lib/kubelet: no space left on device\nexit status 1');
      const cause = page.locator('.recognised .cause');
      await cause.filter({ hasText: 'no space left on device' }).waitFor();
      await field.fill('vault.passphrase');
      await page.locator('.entries summary', { hasText: 'vault.passphrase-short' }).waitFor();
      await expect.poll(() => cause.count()).toBe(0);
    },
    minute,
  );

  test(
    'every setting that a problem can name leads to its field',
    async () => {
      const unfocused: string[] = [];
      for (const { step, field, label } of Object.values(listSettings('en'))) {
        if (field === undefined) continue;
        await open({ page: 'cluster', dir, step, field });
        // the screen's script may still have to load
        await page.locator('.screen [data-field]').first().waitFor();
        // a column leads to the table, and a field that another choice hides to that choice
        const isOfTable = field === 'nodeAddressV6' || gridColumns.some((column) => column === field);
        const prefix = isOfTable ? 'nodes' : field.endsWith('V6') ? 'networkDualStack' : (field.split('.')[0] ?? '');
        const [exact, fallback] = [`[data-field="${field}"]`, `[data-field^="${prefix}"]`];
        const focused = await page
          .locator(`body:has(${exact}:focus-within), body:not(:has(${exact})):has(${fallback}:focus-within)`)
          .waitFor({ timeout: 5000 })
          .then(
            () => true,
            () => false,
          );
        if (!focused) unfocused.push(`${label.join(' › ')} (${field})`);
      }
      expect(unfocused).toEqual([]);
    },
    3 * minute,
  );

  test('shows an error when a page’s script cannot be loaded', async () => {
    const other = await newPage(instance);
    await other.goto(server.url);
    await other.locator('.clusters').waitFor();
    await other.context().setOffline(true);
    for (const route of [{ page: 'handbook' }, { page: 'cluster', dir }] as const) {
      await other.evaluate(`window.location.hash = ${JSON.stringify(routeToHash(route))}`);
      await other.getByText('This page could not be loaded').waitFor();
      await other.getByRole('link', { name: /^Barque/ }).click();
      await other.locator('.clusters').waitFor();
    }
    await other.close();
  });

  test('shows an error when a page throws, and keeps the rest of the UI usable', async () => {
    const other = await newPage(instance);
    await other.addInitScript(`{
      const format = Object.getOwnPropertyDescriptor(Intl.DateTimeFormat.prototype, 'format').get;
      Object.defineProperty(Intl.DateTimeFormat.prototype, 'format', {
        get() { if (window.isBroken) throw new RangeError('planted'); return format.call(this); },
      });
    }`);
    await other.goto(`${server.url}?nodes=4&begin&steps=2&rate=4000${routeToHash({ page: 'cluster', dir, step: 'nodes' })}`);
    await other.locator('[role=grid]').waitFor();
    const show = (step: 'backups' | 'nodes') =>
      other.evaluate(
        `window.isBroken = true; window.location.hash = ${JSON.stringify(routeToHash({ page: 'cluster', dir, step }))}`,
      );
    const crashed = other.getByRole('alert').filter({ hasText: 'RangeError: planted' });
    await show('backups');
    await crashed.waitFor();
    await show('nodes');
    await other.locator('[role=grid]').waitFor();
    await show('backups');
    await crashed.waitFor();
    await other.evaluate('window.isBroken = false');
    await crashed.getByRole('button', { name: 'Try again' }).click();
    await other.locator('tbody tr').first().waitFor();
    await other.close();
  });

  test('the welcome page shows the version, and rejects a cluster name that is in use', async () => {
    await open({ page: 'welcome' });
    await page.getByText('Barque 0.1.0').waitFor();
    await page.getByPlaceholder('prod').fill('demo');
    await page.getByText('A cluster with this name already exists').waitFor();
  });

  test('a failed drill shows its cause and is saved as a report; its run has a line for each fault', async () => {
    await open({ page: 'cluster', dir, step: 'drill' });
    await page.getByText(/^w1: An outage exceeded its downtime budget: Cluster DNS/).waitFor();
    await expect.poll(() => page.locator('tbody .chip').allInnerTexts()).toEqual(['passed', 'FAILED']);
    const { name, content } = await captureDownload(page, () => page.getByRole('button', { name: 'Save the report' }).click());
    expect([name, content.toString().match(/<svg/g)?.length]).toEqual(['demo-drill.en.html', 2]);
    await page.getByRole('link', { name: 'Show the run' }).click();
    await page.getByRole('heading', { level: 1, name: 'The drill failed' }).waitFor();
    await page.getByText('Worker isolated (w1): FAILED; longest outage 15 s (Cluster DNS)').waitFor();
  });

  test('a long table lists problems first, shows all rows on request, and can be filtered', async () => {
    await open({ page: 'cluster', dir, step: 'node-status' });
    const hosts = page.getByRole('region', { name: 'All nodes', exact: true });
    const rows = hosts.locator('tbody tr');
    await expect.poll(() => rows.first().innerText()).toMatch(/^m3.*Unreachable/s);
    await hosts.getByRole('button', { name: 'Show all 30' }).click();
    await rows.nth(29).waitFor();
    await hosts.getByRole('searchbox').fill('w27');
    await rows.nth(1).waitFor({ state: 'detached' });
    await expect.poll(() => rows.innerText()).toMatch(/^w27/);
  });

  test('findings can be filtered; a link to a login selects its node, which stays connected when it gets its own login', async () => {
    const dir = undeployed;
    await open({ page: 'cluster', dir, step: 'checks' });
    await page.getByRole('button', { name: 'Check the hosts' }).click();
    await page.getByRole('dialog').getByRole('button', { name: 'Accept' }).click();
    await page.locator('.panel table').waitFor();
    await page.locator('.rail a[href$="/checks"][data-state=attention]').waitFor();
    await captureScreen(page, 'findings', '.problem', 'stage');
    await page.locator('.heading input[value=host] + label').click();
    await page.locator('.column > .filter input').fill('w27');
    await expect.poll(() => page.locator('.problem .host').allInnerTexts(), { timeout: minute / 2 }).toEqual(['w27']);

    await open({ page: 'cluster', dir, step: 'nodes', field: 'access.auth', node: 'w7' });
    const nodePanel = page.getByRole('region', { name: 'Selected node: w7' });
    await nodePanel.getByRole('checkbox', { name: 'This node has its own SSH credentials' }).check();
    await nodePanel.locator('.host-facts').waitFor();
  });

  test('finds a node by name or by error, and lists the same error in several rows once', async () => {
    await open({ page: 'cluster', dir, step: 'nodes' });
    const find = page.getByRole('searchbox', { name: 'Find a node' });
    await find.fill('w25');
    await find.press('Enter');
    await page.getByRole('heading', { name: 'Selected node: w25' }).waitFor();
    for (const key of ['Home', 'ArrowRight']) await page.getByRole('grid').press(key);
    await page.keyboard.type('x\ny\n');
    await page.getByRole('button', { name: 'Next problem (2)' }).click();
    await page.getByRole('heading', { name: 'Selected node: w25' }).waitFor();
    await open({ page: 'cluster', dir, step: 'checks' });
    await expect.poll(() => page.getByRole('row').filter({ hasText: 'an IPv4 address' }).innerText()).toMatch(/w25.*w26/s);
  });

  test(
    'a jump host before the bastion has fields and a password of its own',
    async () => {
      await open({ page: 'cluster', dir, step: 'nodes' });
      const login = page.locator('.panel', { has: page.locator('[data-field=bastion]') });
      await login.getByRole('checkbox', { name: 'Through a bastion' }).check();
      await login.getByRole('checkbox', { name: 'The bastion is behind a jump host' }).check();
      await login.getByRole('textbox', { name: 'Jump host' }).fill('no address');
      await login.locator('[data-field="bastion.via.address"][aria-invalid=true]').waitFor();
      await expect.poll(() => login.locator('.hop input[type=password]').count()).toBe(2);
      await captureScreen(page, 'bastion', '.hop', 'stage');
      await login.getByRole('checkbox', { name: 'Through a bastion' }).uncheck();
    },
    minute,
  );

  test(
    'the bundle’s add-ons can be selected, and their settings are validated',
    async () => {
      await open({ page: 'cluster', dir: undeployed, step: 'network' });
      const choices = page.getByRole('region', { name: 'Applications' }).getByRole('checkbox');
      const boxes = addOnIds.map((_, index) => choices.nth(index));
      for (const box of boxes) await box.check();
      await page.getByRole('textbox', { name: 'Exported directory' }).fill('10.0.0.9:/data/k8s');
      const pool = page.getByRole('textbox', { name: 'Address pool' });
      await pool.fill('10.0.0.220-10.0.0.200');
      await pool.and(page.locator('[aria-invalid=true]')).scrollIntoViewIfNeeded();
      await page.locator('.rail a[href$="/network"][data-state=attention]').waitFor();
      await captureScreen(page, 'add-ons', '[aria-invalid=true]', 'stage');
      await pool.fill('10.0.0.200-10.0.0.220');
      await pool.and(page.locator(':not([aria-invalid=true])')).waitFor();
      const rightEdge = async (locator: Locator) => ((box) => (box?.x ?? 0) + (box?.width ?? 0))(await locator.boundingBox());
      const panel = page.getByRole('region', { name: 'Applications' });
      for (const input of await panel.getByRole('textbox').all())
        expect(await rightEdge(input)).toBeLessThan(await rightEdge(panel));
      await panel.getByRole('textbox', { name: 'Sender' }).scrollIntoViewIfNeeded();
      await captureScreen(page, 'add-on-settings', '.whole-row .fields', 'stage');
      for (const box of boxes) await box.uncheck();
    },
    3 * minute,
  );

  test('the help of a page opens its section of the handbook beside the page, and searches symptoms and errors', async () => {
    await open({ page: 'cluster', dir, step: 'backups' });
    await page.getByRole('heading', { level: 1, name: 'Backups' }).waitFor();
    await page.locator('.header .help[href*=back-up]').click();
    await page.locator('.chapter :focus', { hasText: 'Back up and restore etcd' }).waitFor();
    const help = page.getByRole('complementary', { name: 'Handbook' });
    await help.getByRole('searchbox').fill('disk full');
    await help.locator('.entries summary', { hasText: 'resource.disk-full' }).waitFor();
    await captureScreen(page, 'help-search', '.help-panel .entries');
    await help.getByRole('link', { name: /^A disk is full/ }).click();
    await page.locator('.chapter :focus', { hasText: 'A disk is full' }).waitFor();
    expect(page.url()).toMatch(/backups$/);
    await page.keyboard.press('Escape');
    await help.waitFor({ state: 'detached' });
  });

  test('before the deployment, the CNI is visible and marked immutable, and hardening can be selected', async () => {
    await open({ page: 'cluster', dir: undeployed, step: 'network' });
    const networks = page.getByRole('region', { name: 'Cluster networking' });
    await networks.getByRole('combobox', { name: 'CNI plugin' }).waitFor();
    await expect.poll(() => networks.locator('label[data-tag=immutable]').count()).toBe(3);
    const address = page.locator('[data-field="endpoint.address"]');
    expect(await address.getAttribute('aria-description')).toContain('Change addresses…');
    await address.fill('10.0.0.5');
    await page.getByText('For networks that do not support a floating VIP').waitFor();
    await page.getByRole('radio', { name: 'A load balancer on every node' }).check();
    await expect.poll(() => address.inputValue()).toBe('');
    await page.locator('[data-field="endpoint.address"]:not([aria-invalid=true])').waitFor();
    await page.getByRole('radio', { name: 'A VIP (Keepalived)' }).check();
    await expect.poll(() => address.inputValue()).toBe('10.0.0.5');
    await page.getByText('Strict', { exact: true }).click();
    await page.getByText('keeps an audit log for 180 days').waitFor();
  });

  test('immutable fields of a deployed cluster are marked', async () => {
    await open({ page: 'cluster', dir, step: 'network' });
    await page.locator('[data-field="network.podSubnet"].fixed').waitFor();
    await expect.poll(() => page.locator('.screen .panel h2').first().innerText()).toBe('Scheduled backups');
    expect(await page.locator('[data-field="network.nodePorts"]').getAttribute('class')).not.toContain('fixed');
  });
});
