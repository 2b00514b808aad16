import { expect, test } from 'vitest';
import { pageMessages } from '../../renderer/features/console/words.ts';
import { moveDialogMessages } from '../../renderer/features/move/words.ts';
import { consoleMessages } from '../../renderer/locales/console.ts';
import { commonMessages } from '../../renderer/locales/shared.ts';
import { captureScreen, findSeriousA11yViolations, openUi } from './browser.ts';
import { deployPracticeCluster, openStep } from './deployed.ts';
import { startExercise, plannedSteps } from './page-actions.ts';
import { provideBrowser } from './prerequisites.ts';

const browser = await provideBrowser();
const [labels, { exercises, move, next, nodes }] = [moveDialogMessages.en, consoleMessages.en];

test.skipIf(browser === undefined)(
  'a practice cluster moves to another network, and changes a node and its endpoint while it runs (needs chromium)',
  { timeout: 480_000 },
  async () => {
    const { page, api, pageErrors, close } = await openUi(browser ?? '');
    const dialog = page.getByRole('dialog');
    // the page behind the dialog has a “Cancel” of its own while it reads the status
    const press = (name: string) => dialog.getByRole('button', { name, exact: true }).click();
    const list = dialog.getByLabel(labels.list);
    const finish = async (title: string) => {
      await press(labels.confirm);
      await page.getByRole('heading', { level: 1, name: title }).waitFor();
      await page.getByRole('link', { name: next.overview }).click();
      await page.locator('.seen-state .said .chip.ok').getByText('healthy', { exact: true }).waitFor();
    };
    try {
      const dir = await deployPracticeCluster(api, 3, 1);
      const openFromSettings = async () => {
        await openStep(page, dir, 'network');
        await page.getByRole('heading', { level: 1, name: consoleMessages.en.settingsPages.network }).waitFor();
        await page.getByRole('button', { name: move }).click();
      };
      await openStep(page, dir);
      await startExercise(page, exercises.move);
      expect(await list.inputValue()).toBe('10.90.0.0/16=10.91.0.0/16');
      await press(commonMessages.en.cancel);

      await openFromSettings();
      await list.fill('10.90.0.0/16 10.91.0.0/16');
      await dialog.getByLabel(labels.endpoint).fill('10.91.0.11');
      await press(labels.check);
      await dialog.getByRole('alert').getByText('10.91.0.11').first().waitFor();
      await dialog.getByLabel(labels.endpoint).fill('');
      await press(labels.check);
      await dialog.getByText('master-1: 10.90.0.11 → 10.91.0.11').waitFor();
      await captureScreen(page, 'operation-move', plannedSteps);
      expect(await findSeriousA11yViolations(page)).toEqual([]);
      await finish('Cluster moved');
      await expect.poll(() => page.locator('.main').innerText()).not.toContain('10.90.');

      await startExercise(page, exercises.moveNode);
      const [, address = ''] = /^worker-1 (10\.91\.\d+\.\d+)$/.exec(await list.inputValue()) ?? [];
      await press(commonMessages.en.cancel);
      // the node's menu begins the line, and typing continues it
      await openStep(page, dir, 'node-status');
      await page.getByRole('button', { name: pageMessages.en.selection.actionsOf('worker-1') }).click();
      await page.getByRole('menuitem', { name: nodes.changeAddress }).click();
      await dialog.locator('textarea:focus').waitFor();
      await page.keyboard.type(address);
      expect(await list.inputValue()).toBe(`worker-1 ${address}`);
      await press(labels.check);
      await finish('Nodes moved');

      await openFromSettings();
      await dialog.getByLabel(labels.kind, { exact: true }).selectOption('node-local');
      await press(labels.check);
      await dialog.getByText('keepalived 10.91.0.10 → node-local kube-api.internal').waitFor();
      await captureScreen(page, 'operation-change-endpoint', plannedSteps);
      expect(await findSeriousA11yViolations(page)).toEqual([]);
      // the whole impact is read without scrolling, on the smallest screen
      const [impact, title, buttons] = await Promise.all(
        ['.impact', '.dialog-title', '.dialog-actions'].map((part) => dialog.locator(part).boundingBox()),
      );
      expect(impact?.y).toBeGreaterThan(title?.y ?? Infinity);
      expect((impact?.y ?? 0) + (impact?.height ?? Infinity)).toBeLessThan(buttons?.y ?? 0);
      await dialog.getByLabel(/type the cluster's name/).fill('practice');
      await finish('Endpoint changed');
    } finally {
      await close();
    }
    expect(pageErrors).toEqual([]);
  },
);
