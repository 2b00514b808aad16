import { describe, expect, test } from 'vitest';
import { overviewMessages } from '../../renderer/locales/overview.ts';
import { runPageMessages } from '../../renderer/locales/run.ts';
import { captureScreen, findSeriousA11yViolations, openUi } from './browser.ts';
import { deployPracticeCluster, openStep } from './deployed.ts';
import { nextStep, openOverview, openPage, plannedSteps } from './page-actions.ts';
import { provideBrowser } from './prerequisites.ts';

const browser = await provideBrowser();

describe.skipIf(browser === undefined)('changing the CAs of a simulated cluster (needs chromium)', () => {
  test(
    'offers only the phases that may follow, and the switch and the drop need the cluster’s name',
    { timeout: 480_000 },
    async () => {
      const { page, api, pageErrors, close } = await openUi(browser ?? '');
      const panel = page.getByRole('region', { name: 'Certificate authorities' });
      const dialog = page.getByRole('dialog');
      const expectButtons = async (...names: string[]) => {
        await openPage(page, 'Certificates');
        await expect.poll(() => panel.getByRole('button').allInnerTexts(), { timeout: 180_000 }).toEqual(names);
      };
      const preview = async (name: string) => {
        await panel.getByRole('button', { name }).click();
        await page.locator(plannedSteps).waitFor();
      };
      const confirm = async (name: string, result: string) => {
        await dialog.getByRole('button', { name, exact: true }).click();
        await page.getByRole('heading', { name: result }).waitFor({ timeout: 180_000 });
      };
      try {
        await openStep(page, await deployPracticeCluster(api, 1, 1));
        await expectButtons('Extend the CAs…', 'Rotate the CAs…');
        await preview('Rotate the CAs…');
        await dialog.getByRole('button', { name: 'Trust new CAs', exact: true }).click();
        await page.getByText(runPageMessages.en.browserLead).waitFor();
        // the page is opened during the run, and follows its end
        await expectButtons('Switch to the new CAs…', 'Undo the rotation…');
        await openOverview(page);
        await nextStep(page).getByText(overviewMessages.en.steps.rotationAt(1)).waitFor();
        await captureScreen(page, 'status-rotation', '.to-do');
        await nextStep(page).getByRole('link', { name: overviewMessages.en.buttons.rotation }).click();
        await captureScreen(page, 'ca-paused', '.banner.warn');
        expect(await findSeriousA11yViolations(page)).toEqual([]);
        await preview('Switch to the new CAs…');
        expect((await dialog.innerText()).match(/\bLost\b/g)).toHaveLength(1);
        expect(await dialog.getByRole('button', { name: 'Switch to the new CAs', exact: true }).isEnabled()).toBe(false);
        await dialog.getByRole('textbox', { name: /practice/ }).fill('practice');
        await confirm('Switch to the new CAs', 'Switched to the new CAs');
        await expectButtons('Drop the old CAs…', 'Switch back to the old CAs…');
        await preview('Drop the old CAs…');
        await captureScreen(page, 'ca-drop', plannedSteps);
        expect(await dialog.getByRole('button', { name: 'Drop the old CAs', exact: true }).isEnabled()).toBe(false);
        await dialog.getByRole('textbox', { name: /practice/ }).fill('practice');
        await confirm('Drop the old CAs', 'CAs rotated');
        await expectButtons('Extend the CAs…', 'Rotate the CAs…');
        await panel.getByText(/valid until \d+ \w+ \d{4}\./).waitFor();
        await preview('Extend the CAs…');
        await expect.poll(() => dialog.innerText()).toMatch(/\d{4}-\d\d-\d\d → \d{4}-\d\d-\d\d\n.*less than a day/);
        await confirm('Extend the CAs', 'CAs extended');
        expect(pageErrors).toEqual([]);
      } finally {
        await close();
      }
    },
  );
});
