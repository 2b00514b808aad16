import assert from 'node:assert/strict';
import type { Page } from 'playwright';
import { serviceLogs } from '../../../../shared/cluster/node-details.ts';
import { openPage, selectOption, verdict } from '../../../e2e/page-actions.ts';
import { waitForHeadline } from './screens.ts';

const timeout = 3 * 60_000;

/** Opens the overview, which refreshes itself, and waits until it shows this verdict and all these texts. */
export async function waitForOverviewTexts(page: Page, health: string, ...texts: readonly string[]): Promise<void> {
  await openPage(page, 'Overview');
  await verdict(page).getByText(health, { exact: true }).waitFor({ timeout });
  // a sentence shares its element with the answer that it explains
  for (const text of texts)
    await page
      .locator('main')
      .getByText(text, { exact: !text.endsWith('.') })
      .first()
      .waitFor({ timeout });
}

/** Every node is Ready, with its version, and its use of memory and disk. */
export async function checkNodesScreen(page: Page, count: number, version: string): Promise<void> {
  await openPage(page, 'Nodes');
  const rows = page.locator('.node-row').filter({ hasText: `v${version}` });
  await rows.nth(count - 1).waitFor();
  for (const text of await rows.allInnerTexts()) assert.match(text, /\sReady\s.*%.*%/s);
}

/** A master has its conditions, its system pods and its events, and every log has lines. */
export async function checkMasterScreen(page: Page, name: string): Promise<void> {
  await page.getByRole('link', { name, exact: true }).click();
  for (const text of ['kubelet is posting ready status', `kube-apiserver-${name}`, 'RegisteredNode'])
    await page.getByRole('cell', { name: text }).first().waitFor();
  await page.locator('main').getByRole('link', { name: 'Logs', exact: true }).last().click();
  // the lab's containers cannot read the kernel's log
  for (const service of serviceLogs.filter((one) => one !== 'kernel')) {
    await selectOption(page, 'Log', service);
    await page.getByRole('log', { name: service }).locator('.line').nth(3).waitFor();
  }
}

/** Opens the replacement dialog from the overview, and enters the address of the new host. */
export async function beginReplacement(page: Page, node: string, address: string): Promise<void> {
  await page.getByRole('button', { name: 'Replace…' }).click();
  await page.getByRole('textbox', { name: 'SSH address' }).fill(address);
  await page.getByPlaceholder('Node name').fill(node, { timeout });
}

/** Follows both runs of a replacement, with the new host's key accepted between them. */
export async function runReplacement(page: Page, node: string): Promise<void> {
  await page.getByRole('button', { name: 'Replace node' }).click();
  const trust = page.getByRole('dialog', { name: 'Is this the right host?' });
  await trust.getByRole('button', { name: 'Accept' }).click({ timeout: 2 * timeout });
  await waitForHeadline(page, `Node replaced: ${node}`, 8);
}

/** The names of the latest runs, newest first. */
export async function readRunHistory(page: Page): Promise<string[]> {
  await openPage(page, 'History');
  await page.locator('tbody tr a').first().waitFor();
  return page.locator('tbody tr td:first-child').allInnerTexts();
}
