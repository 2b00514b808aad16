import { describe, expect, test } from 'vitest';
import { openUi, captureScreen, findSeriousA11yViolations } from './browser.ts';
import { provideBrowser } from './prerequisites.ts';
import { startPracticeCluster } from './page-actions.ts';

const browser = await provideBrowser();
const minute = 60_000;

/** A kubeasz inventory with importable entries, and many that are skipped. */
const inventory = `[etcd]
192.0.2.11
[kube_master]
192.0.2.11 k8s_nodename='cp-01'
[kube_node]
192.0.2.21 k8s_nodename='worker-01'
[harbor]
192.0.2.41
[bastion]
203.0.113.9 ansible_user=jump
[ex_lb]
192.0.2.31 LB_ROLE=master EX_APISERVER_VIP=192.0.2.10 EX_APISERVER_PORT=8443
[all:vars]
ansible_user=ops
ansible_password="{{ vault_password }}"
CONTAINER_RUNTIME="containerd"
CLUSTER_CIDR="172.20.0.0/16"
`;

describe.skipIf(browser === undefined)('the node table with the mouse (needs chromium)', () => {
  test(
    'keeps what was typed when another cell or a field outside is clicked',
    async () => {
      const { page, pageErrors, close } = await openUi(browser ?? '');
      try {
        await startPracticeCluster(page, { masters: '1', workers: '0', speed: 'Fifty times as fast' });
        await page.getByRole('link', { name: /Nodes/ }).click();
        const cell = (column: string) => page.locator(`[aria-rowindex="3"] .c-${column}`);
        await cell('name').click();
        await page.keyboard.type('db-9');
        await cell('address').click();
        await expect.poll(() => cell('name').innerText()).toBe('db-9');
        await page.keyboard.type('192.0.2.9');
        const outside = page.getByRole('textbox', { name: 'User', exact: true }).first();
        await outside.click();
        await page.keyboard.type('7');
        await expect.poll(() => cell('address').innerText()).toBe('192.0.2.9');
        expect(await outside.inputValue()).toContain('7');
        expect(pageErrors).toEqual([]);
      } finally {
        await close();
      }
    },
    3 * minute,
  );
});

describe.skipIf(browser === undefined)('importing nodes (needs chromium)', () => {
  test(
    'previews imported and skipped entries side by side in both languages, and rejects input that is not a node list',
    async () => {
      const { page, pageErrors, close } = await openUi(browser ?? '');
      try {
        await startPracticeCluster(page, { masters: '1', workers: '0', speed: 'Fifty times as fast' });
        await page.getByRole('link', { name: /Nodes/ }).click();
        await page.getByRole('button', { name: 'Import' }).click();
        await page.getByRole('menuitem', { name: 'Paste a list…' }).click();
        const dialog = page.getByRole('dialog');
        const text = dialog.getByLabel('The list');
        await text.fill('$ANSIBLE_VAULT;1.1;AES256\n6231\n');
        await dialog.getByText('a file encrypted with ansible-vault').waitFor();
        expect(await dialog.locator('.dialog-actions button').last().isDisabled()).toBe(true);
        await text.fill(inventory);
        await dialog.getByText('Recognised as a kubeasz hosts file.').waitFor();
        await dialog.locator('.not-taken').getByText('192.0.2.41').waitFor();
        await captureScreen(page, 'import', '.not-taken');
        expect(await findSeriousA11yViolations(page)).toEqual([]);
        await dialog.getByRole('button', { name: 'Add 2 nodes' }).click();
        await page.getByText('worker-01').first().waitFor();
        expect(pageErrors).toEqual([]);
      } finally {
        await close();
      }
    },
    3 * minute,
  );
});
