import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { writeRelease } from '../../electron/engine/bundle/release/release.fixture.ts';
import { captureLaptopScreen, findSeriousA11yViolations, openUi } from './browser.ts';
import { deployPracticeCluster, openStep } from './deployed.ts';
import { provideBrowser } from './prerequisites.ts';

const browser = await provideBrowser();

test.skipIf(browser === undefined)('a release’s form follows its schema (needs chromium)', { timeout: 300_000 }, async () => {
  const [ui, folder] = [await openUi(browser ?? ''), await mkdtemp(join(tmpdir(), 'barque-'))];
  onTestFinished(async () => {
    await ui.close();
    await rm(folder, { recursive: true });
  });
  const { page } = ui;
  const [path, dir] = [join(folder, 'shop.barque'), await deployPracticeCluster(ui.api, 1, 1)];
  const setting = { component: 'web', path: ['a'], required: true };
  await writeRelease(path, {
    charts: { web: Buffer.from('chart') },
    settings: [
      { ...setting, name: 'replicas', label: 'Replicas', schema: { type: 'integer', minimum: 1 } },
      { ...setting, name: 'edition', required: false, schema: { enum: ['small', 'large'] } },
    ],
    secrets: [{ name: 'db', namespace: 'shop', keys: [{ key: 'password', generate: true }] }],
  });
  await openStep(page, dir, 'applications');
  await page.getByText('No application is installed').waitFor();
  await page.getByRole('textbox', { name: 'Release file' }).fill(path);
  await page.getByRole('button', { name: 'Open', exact: true }).click();
  await page.getByRole('textbox', { name: 'Replicas' }).fill('0');
  await page.getByText('>=1').waitFor();
  await expect.poll(() => page.getByLabel('edition').getByRole('option').allTextContents()).toEqual(['', 'small', 'large']);
  await page.getByText('Leave empty to generate it once.').waitFor();
  await page.getByRole('textbox', { name: 'Replicas' }).fill('2');
  // nobody has signed it
  expect(await page.getByRole('button', { name: 'Install…' }).isDisabled()).toBe(true);
  await page.getByRole('button', { name: 'Accept the missing signature…' }).waitFor();
  expect([await findSeriousA11yViolations(page), ui.pageErrors]).toEqual([[], []]);
  await captureLaptopScreen(page, 'release-form', '.screen h1');
});
