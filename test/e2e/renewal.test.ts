import type { Page } from 'playwright';
import { describe, expect, test } from 'vitest';
import { openUi, captureScreen, findSeriousA11yViolations } from './browser.ts';
import { provideBrowser } from './prerequisites.ts';
import { openChecks, selectOption, confirmDeployment, finishDeployment, openPage, startPracticeCluster } from './page-actions.ts';

const browser = await provideBrowser();
const minute = 60_000;
/** The timeout for restarts on hosts, even on a busy machine. */
const restartTimeout = { timeout: 3 * minute };

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
/** Scroll bars inside the page, without the page's own. */
const nestedScrollBarsScript = `[...document.querySelectorAll('.panel *')].filter((one) =>
  one.scrollHeight > one.clientHeight + 1 && getComputedStyle(one).overflowY === 'auto').map((one) => one.className)`;

/** Reads the certificates from the nodes. */
async function readCertificates(page: Page): Promise<void> {
  await page.getByRole('status').filter({ hasText: 'no problems' }).waitFor(restartTimeout);
}

describe.skipIf(browser === undefined)('renewing certificates on simulated hosts (needs chromium)', () => {
  test(
    'previews its changes, and can be cancelled after the first master and then resumed',
    async () => {
      const { page, pageErrors, close } = await openUi(browser ?? '');
      try {
        await startPracticeCluster(page, { masters: '3', workers: '2', speed: 'Fifty times as fast' });
        await openChecks(page);
        await confirmDeployment(page);
        await finishDeployment(page);
        await openPage(page, 'Certificates');
        await readCertificates(page);
        await captureScreen(page, 'certificates-on-nodes', '.screen h2');
        expect(await findSeriousA11yViolations(page)).toEqual([]);
        expect(await page.evaluate(nestedScrollBarsScript)).toEqual([]);

        await button(page, 'Renew now…').click();
        const dialog = page.getByRole('dialog');
        const rows = dialog.getByRole('table', { name: 'What will change' }).locator('tbody tr');
        await expect.poll(() => rows.count()).toBe(3);
        await captureScreen(page, 'renew', '[role=dialog] table');
        expect(await findSeriousA11yViolations(page)).toEqual([]);
        await selectOption(page, 'Nodes', 'worker-1');
        await expect.poll(() => rows.allInnerTexts()).toEqual([expect.stringMatching(/^worker-1\s+2\s+kubelet$/) as string]);
        await dialog.getByRole('checkbox', { name: 'kubelets' }).uncheck();
        await dialog.getByText('Nothing to renew in this selection').waitFor();
        expect(await button(page, 'Renew').isEnabled()).toBe(false);
        await page.keyboard.press('Escape');
        await dialog.waitFor({ state: 'hidden' });

        await button(page, 'Renew now…').click();
        await button(page, 'Renew').click();
        await page.getByRole('heading', { name: 'Renewing certificates' }).waitFor(restartTimeout);
        // the changes on the first master are completed before the cancellation takes effect
        await page.getByRole('button', { name: 'Pause', exact: true }).click();
        await page.getByText('Paused: running steps finish').waitFor(restartTimeout);
        await captureScreen(page, 'renewing', '.run-view');
        await button(page, 'Cancel the run').click();
        await dialog.getByRole('button', { name: 'Cancel the run' }).click();
        await page.getByRole('heading', { name: 'Renewal cancelled' }).waitFor(restartTimeout);

        // the cluster exists all the time
        await page.getByRole('link', { name: /Hand-over/ }).click();
        await button(page, 'Export').waitFor(restartTimeout);
        await page.locator('.header a.name').click();
        await page.locator('.verdict', { hasText: /Renewal/ }).waitFor(restartTimeout);
        await openPage(page, 'Certificates');
        await page.getByText('is incomplete').waitFor(restartTimeout);
        await captureScreen(page, 'renewal-unfinished', '.banner.warn');
        await button(page, 'Resume the renewal').click();
        await dialog.getByRole('button', { name: 'Resume the renewal' }).click();
        await page.getByRole('heading', { name: 'Certificates renewed' }).waitFor(restartTimeout);
        await captureScreen(page, 'renewed', '.run-view');
        await openPage(page, 'Certificates');
        await readCertificates(page);
        await page.getByText('is incomplete').waitFor({ state: 'detached' });
        expect(pageErrors).toEqual([]);
      } finally {
        await close();
      }
    },
    8 * minute,
  );
});
