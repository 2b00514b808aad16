import { expect, test } from 'vitest';
import { captureScreen, findSeriousA11yViolations, openUi } from './browser.ts';
import { deployPracticeCluster, openStep } from './deployed.ts';
import { startExercise, plannedSteps } from './page-actions.ts';
import { provideBrowser } from './prerequisites.ts';

const browser = await provideBrowser();

test.skipIf(browser === undefined)(
  'a practice cluster moves to another network, and changes a node and its endpoint while it runs (needs chromium)',
  { timeout: 480_000 },
  async () => {
    const { page, api, pageErrors, close } = await openUi(browser ?? '');
    const button = (name: string) => page.getByRole('button', { name, exact: true });
    try {
      await openStep(page, await deployPracticeCluster(api, 3, 1));
      await startExercise(page, 'Move to another network');
      await expect.poll(() => page.getByLabel('New addresses').inputValue()).toBe('10.90.0.0/16=10.91.0.0/16');
      await button('Cancel').click();

      await button('Change addresses…').click();
      await page.getByLabel('New addresses').fill('10.90.0.0/16 10.91.0.0/16');
      await page.getByLabel('New VIP').fill('10.91.0.11');
      await button('Check the addresses').click();
      await page.getByRole('dialog').getByRole('alert').getByText('10.91.0.11').first().waitFor();
      await page.getByLabel('New VIP').fill('');
      await button('Check the addresses').click();
      await page.getByText('master-1: 10.90.0.11 → 10.91.0.11').waitFor();
      await captureScreen(page, 'operation-move', plannedSteps);
      expect(await findSeriousA11yViolations(page)).toEqual([]);

      await button('Change the addresses').click();
      await page.getByRole('heading', { level: 1, name: 'Cluster moved' }).waitFor();
      await page.getByRole('link', { name: 'Go to the overview' }).click();
      await page.locator('.seen-state .said .chip.ok').getByText('healthy', { exact: true }).waitFor();
      await expect.poll(() => page.locator('.main').innerText()).not.toContain('10.90.');

      await startExercise(page, 'A node gets a new address');
      await expect.poll(() => page.getByLabel('New addresses').inputValue()).toMatch(/^worker-1 10\.91\.\d+\.\d+$/);
      await button('Check the addresses').click();
      await button('Change the addresses').click();
      await page.getByRole('heading', { level: 1, name: 'Nodes moved' }).waitFor();
      await page.getByRole('link', { name: 'To the overview' }).click();

      await button('Change addresses…').click();
      await page.getByLabel('Endpoint', { exact: true }).selectOption('node-local');
      await button('Check the addresses').click();
      await page.getByText('keepalived 10.91.0.10 → node-local kube-api.internal').waitFor();
      await captureScreen(page, 'operation-change-endpoint', plannedSteps);
      expect(await findSeriousA11yViolations(page)).toEqual([]);
      await page.getByLabel(/type the cluster's name/).fill('practice');
      await button('Change the addresses').click();
      await page.getByRole('heading', { level: 1, name: 'Endpoint changed' }).waitFor();
      await page.getByRole('link', { name: 'To the overview' }).click();
      await page.locator('.seen-state .said .chip.ok').getByText('healthy', { exact: true }).waitFor();
    } finally {
      await close();
    }
    expect(pageErrors).toEqual([]);
  },
);
