import { describe, expect, test } from 'vitest';
import { practiceRegistry } from '../../shared/bundle/practice/registry.ts';
import { openUi, captureScreen, findSeriousA11yViolations } from './browser.ts';
import { provideBrowser } from './prerequisites.ts';
import { openChecks, startPracticeCluster } from './page-actions.ts';

const browser = await provideBrowser();
const minute = 60_000;

describe.skipIf(browser === undefined)('an external registry with simulated hosts (needs chromium)', () => {
  test(
    'is tested from every host, and tested again after each correction',
    async () => {
      const { page, pageErrors, close } = await openUi(browser ?? '');
      try {
        await startPracticeCluster(page, { masters: '3', workers: '0', speed: 'Fifty times as fast' });
        await page.getByRole('link', { name: /Cluster settings/ }).click();
        const panel = page.getByRole('region', { name: 'Image registry' });
        const field = (name: string) => panel.getByRole('textbox', { name, exact: true });
        await panel.locator('label', { hasText: 'Existing registry' }).click();
        await field('Address').fill('https://registry.practice');
        await panel.getByText('Remove “https://”').waitFor();
        await field('Address').fill(practiceRegistry.address);
        await field('Project').fill('other');
        await panel.getByRole('combobox', { name: 'Connection' }).click();
        await page.getByRole('option', { name: /Plain HTTP/ }).click();
        await panel.getByText('can read the password').waitFor();
        await field('Robot account').fill(practiceRegistry.user);
        await panel.getByText('The password of the robot account is missing').waitFor();
        await panel.scrollIntoViewIfNeeded();
        await captureScreen(page, 'network-registry', '.screen h1');
        expect(await findSeriousA11yViolations(page)).toEqual([]);

        await page.getByRole('link', { name: 'Checks' }).click();
        await page.getByRole('button', { name: 'Check the hosts' }).click();
        await page.getByText('the registry password is missing').first().waitFor();
        await captureScreen(page, 'checks-registry', '.counts');
        const card = page.getByRole('article');
        await expect
          .poll(() => card.locator('.hosts').allInnerTexts())
          .toEqual([expect.stringMatching(/^master-1\s+master-2\s+master-3$/)]);

        // the card's link leads to the setting
        await card.getByRole('link', { name: 'Image registry › Password' }).click();
        await expect.poll(() => page.locator(':focus').getAttribute('data-field')).toBe('registry.secret');
        await field('Password').fill(practiceRegistry.password);
        await field('Password').press('Enter');
        await panel.getByPlaceholder(/saved/i).waitFor();
        await page.getByRole('link', { name: 'Checks' }).click();
        await page.getByRole('button', { name: 'Check the hosts' }).click();
        await page.getByText('the project does not exist').first().waitFor();

        // input for one kind is kept while another is selected
        await page.getByRole('link', { name: /Cluster settings/ }).click();
        await panel.locator('label', { hasText: 'Built in, on the masters' }).click();
        await panel.locator('label', { hasText: 'Existing registry' }).click();
        expect(await field('Address').inputValue()).toBe(practiceRegistry.address);
        await field('Project').fill(practiceRegistry.project);
        await page.getByRole('link', { name: 'Checks' }).click();
        await page.getByRole('button', { name: 'Check the hosts' }).click();
        await openChecks(page);
        expect(pageErrors).toEqual([]);
      } finally {
        await close();
      }
    },
    4 * minute,
  );
});
