import { describe, expect, test } from 'vitest';
import { openUi, captureScreen, captureDownload, findSeriousA11yViolations } from './browser.ts';
import { provideBrowser } from './prerequisites.ts';
import { confirmDeployment, finishDeployment, startPracticeCluster } from './page-actions.ts';

const browser = await provideBrowser();
const minute = 60_000;
const by = '王工';
const reason = 'The network team routes this address to the masters';

describe.skipIf(browser === undefined)('accepting a preflight blocker on simulated hosts (needs chromium)', () => {
  test(
    'requires a name and a reason, unblocks the wizard, can be revoked, and is listed in the saved and printed report',
    async () => {
      const { page, pageErrors, close } = await openUi(browser ?? '');
      try {
        await startPracticeCluster(page, { masters: '3', workers: '0', speed: 'Fifty times as fast' });
        await page.getByRole('link', { name: /Cluster settings/ }).click();
        await page.getByRole('textbox', { name: 'Address', exact: true }).first().fill('10.200.0.10');
        await page.getByRole('link', { name: 'Checks' }).click();
        const card = page.getByRole('article');
        const blockedHint = page.getByText('Resolve or accept the blockers first');
        await blockedHint.waitFor();
        // one card for all hosts with the same finding
        await card.getByText('3 hosts').waitFor();
        for (const host of ['master-1', 'master-2', 'master-3']) await card.getByText(host).waitFor();

        const dialog = page.getByRole('dialog');
        const fillAcceptDialog = async () => {
          await card.getByRole('button', { name: 'Accept finding…' }).click();
          await dialog.getByRole('button', { name: 'Accept' }).and(page.locator(':disabled')).waitFor();
          await dialog.getByLabel('Your name').fill(by);
          await dialog.getByLabel('Reason').fill(reason);
          await dialog.getByLabel('Customer representative').fill('Li Lei');
          await dialog.getByLabel('Ticket').fill('CHG-17');
          await dialog.getByLabel('Deadline').fill('2031-02-01');
        };
        await fillAcceptDialog();
        await captureScreen(page, 'accept', '[role=dialog]');
        expect(await findSeriousA11yViolations(page)).toEqual([]);
        await dialog.getByRole('button', { name: 'Accept' }).click();
        await card.getByText(`${by}: ${reason}`).waitFor();
        await captureScreen(page, 'accepted', '.problem');
        await card.getByRole('button', { name: 'Revoke' }).click();
        await blockedHint.waitFor();
        await fillAcceptDialog();
        await dialog.getByRole('button', { name: 'Accept' }).click();
        await blockedHint.waitFor({ state: 'detached' });

        await confirmDeployment(page);
        await finishDeployment(page);
        await page.locator('.report', { hasText: by }).filter({ hasText: reason }).waitFor();
        await page.getByLabel('Customer', { exact: true }).fill('华东电力');
        await page.getByLabel('Project').fill('Billing');
        await page.getByLabel('Who renews the certificates').fill('Wang Fang');
        await page.keyboard.press('Tab');
        await page.locator('.report', { hasText: 'Wang Fang' }).waitFor();
        const { content } = await captureDownload(page, () => page.getByRole('button', { name: 'Save as HTML' }).click());
        for (const text of [by, 'Li Lei', 'CHG-17', '2031-02-01', 'Wang Fang', '华东电力', 'Billing'])
          expect(content.toString()).toContain(text);
        await page.getByRole('button', { name: 'Print or save as PDF…' }).click();
        // the page that is printed has its style in spite of the content policy
        const size = `(() => { const title = frames[0]?.document.querySelector('h1'); return title && getComputedStyle(title).fontSize; })()`;
        await expect.poll(() => page.evaluate(size), { timeout: minute }).toBe('26px');
        expect(pageErrors).toEqual([]);
      } finally {
        await close();
      }
    },
    6 * minute,
  );
});
