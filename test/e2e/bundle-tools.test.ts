import { mkdtemp, readFile, rm } from 'node:fs/promises';
import { createServer } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { parts, smallBundle } from '../../electron/engine/bundle/bundle.fixture.ts';
import { writeBundle } from '../../electron/engine/bundle/write/write-bundle.ts';
import { bundleToolMessages } from '../../renderer/features/bundle/words.ts';
import { buildBundleMessages } from '../../renderer/locales/build-bundle.ts';
import { commonMessages } from '../../renderer/locales/shared.ts';
import { welcomeMessages } from '../../renderer/locales/welcome.ts';
import { emptyDraft, emptyNode, noRegistry } from '../../shared/spec/draft/draft.ts';
import { captureScreen, findSeriousA11yViolations, openUi, type UiSession } from './browser.ts';
import { openStep } from './deployed.ts';
import { provideBrowser } from './prerequisites.ts';

const browser = await provideBrowser();
const { signal } = new AbortController();
const timeout = 5 * 60_000;
const [labels, buildLabels] = [bundleToolMessages.en, buildBundleMessages.en];

describe.skipIf(browser === undefined)('a bundle that exists (needs chromium)', { timeout }, () => {
  let ui: UiSession;
  let folder: string;
  const at = (name: string) => join(folder, name);
  beforeAll(async () => {
    folder = await mkdtemp(join(tmpdir(), 'barque-tools-'));
    await writeBundle(at('old.barque'), smallBundle(parts.slice(1)), { signal });
    await writeBundle(at('new.barque'), smallBundle(), { signal });
    ui = await openUi(browser ?? '');
  }, timeout);
  afterAll(async () => {
    await ui.close();
    await rm(folder, { recursive: true });
  });
  const dialogButton = (name: string) => ui.page.getByRole('dialog').getByRole('button', { name, exact: true }).last();

  /** Opens a tool, and enters a file in each of the fields. */
  async function fillTool(tool: keyof typeof labels.tools, files: Readonly<Record<string, string>>): Promise<void> {
    await ui.page.getByRole('button', { name: labels.menu }).click();
    await ui.page.getByRole('menuitem', { name: labels.tools[tool] }).click();
    for (const [name, file] of Object.entries(files))
      await ui.page.getByRole('dialog').getByRole('textbox', { name, exact: true }).fill(at(file));
  }
  async function submit(label = labels.submit): Promise<string> {
    await dialogButton(label).click();
    const result = await ui.page.getByRole('dialog').locator('pre').innerText();
    await dialogButton(commonMessages.en.close).click();
    return result;
  }

  test('is signed, reduced to a delta, joined and copied, and is then the same file', async () => {
    const { page, api } = ui;
    await page.getByRole('link', { name: welcomeMessages.en.buildBundle }).click();
    await page.getByRole('combobox', { name: buildLabels.network }).selectOption('calico');
    await captureScreen(page, 'make-package-calico', '.fields');
    const { publicKey } = await api['keys.make']({ path: at('ours') }, signal);
    await fillTool('sign', { [labels.bundle]: 'new.barque', [buildLabels.key]: 'ours.key' });
    expect(await submit(labels.tools.sign)).toBe(publicKey);

    await fillTool('delta', { [labels.bundle]: 'new.barque', [labels.base]: 'old.barque', [labels.out]: 'old.barque' });
    expect(await dialogButton(labels.submit).isEnabled()).toBe(false);
    await page.getByRole('textbox', { name: labels.out }).fill(at('new.delta'));
    await captureScreen(page, 'bundle-delta', '[role=dialog]');
    expect(await submit()).toBe(at('new.delta'));
    await fillTool('join', { [labels.delta]: 'new.delta', [labels.base]: 'old.barque', [labels.out]: 'joined.barque' });
    await page.getByRole('dialog').getByRole('combobox', { name: buildLabels.split }).selectOption('cd');
    expect(await submit()).toBe(at('joined.barque.001'));
    await fillTool('copy', { [labels.bundle]: 'joined.barque.001', [labels.out]: 'copy.barque' });
    await submit();
    expect((await readFile(at('copy.barque'))).equals(await readFile(at('new.barque')))).toBe(true);
  });

  test('has its images pushed, without a trusted signature only if the user says so', async () => {
    const { page, api } = ui;
    const pushed: string[] = [];
    // a registry that has every blob, and no manifest
    const registry = createServer(({ method, url = '' }, response) => {
      if (method === 'PUT') pushed.push(url);
      response.writeHead(method === 'PUT' ? 201 : url.includes('/manifests/') ? 404 : 200).end();
    });
    await new Promise<void>((resolve) => registry.listen(0, '127.0.0.1', resolve));
    onTestFinished(() => registry.close().closeAllConnections());
    const address = registry.address();
    const port = String(typeof address === 'object' ? address?.port : '');
    const { dir } = await api['clusters.create']({ name: 'site' }, signal);
    const empty = emptyDraft('site');
    const draft = {
      ...empty,
      bundle: at('old.barque'),
      kubernetes: '1.34.4',
      nodes: [
        { ...emptyNode('m1'), name: 'm1', address: '127.0.0.1', port: '1', nodeAddress: '192.0.2.11', roles: 'master' as const },
      ],
      endpoint: { ...empty.endpoint, address: '192.0.2.5' },
      registry: { ...noRegistry, kind: 'external', address: 'localhost', port, project: 'apps', trust: 'none' } as const,
    };
    await api['clusters.saveDraft']({ dir, draft }, signal);
    await openStep(page, dir, 'network');
    await page.getByRole('button', { name: labels.push.open }).click();
    const consent = page.getByRole('checkbox', { name: labels.push.allowUnsigned });
    await consent.waitFor();
    expect(await dialogButton(labels.push.submit).isEnabled()).toBe(false);
    await consent.check();
    await captureScreen(page, 'push-images', '[role=dialog]');
    expect(await findSeriousA11yViolations(page)).toEqual([]);
    await dialogButton(labels.push.submit).click();
    await page.getByRole('dialog').getByRole('status').waitFor();
    expect(pushed).toContainEqual(expect.stringMatching(/^\/v2\/apps\/.*pause\/manifests\/3\.10\.1$/));
    expect(ui.pageErrors).toEqual([]);
  });
});
