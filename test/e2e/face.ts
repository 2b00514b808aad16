import { mkdir, mkdtemp, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { build } from 'esbuild';
import { chromium, type Browser, type Page } from 'playwright';
import { expect } from 'vitest';
import { buildFace } from '../../build/face.ts';
import { type Engine, openEngine } from '../../electron/engine/api/engine.ts';
import { programFolder } from '../../electron/engine/process/program-files.ts';
import { serveWeb } from '../../electron/web/server.ts';

/** The directory for pictures of the screens. */
const pictures = join('coverage', 'screens');

/** The smallest supported size, which most pictures have, and a large one that shows whether a layout is too wide. */
const small = { width: 1280, height: 720 };
const large = { width: 3840, height: 2160 };
const middle = { width: 1920, height: 1080 };
/** With `BARQUE_PICTURES=all` every language and theme is taken in every size: twelve pictures of a screen instead of five. */
const allPictures = process.env['BARQUE_PICTURES'] === 'all';

export interface OpenFace {
  readonly page: Page;
  /** The engine behind the page, to prepare what a test is not about. */
  readonly api: Engine['api'];
  /** What Barque prints: the address with the access token. */
  readonly address: string;
  /** Errors of the page, and violations of its content security policy. */
  readonly complaints: readonly string[];
  readonly close: () => Promise<void>;
}

export const launch = (executablePath: string, args: readonly string[] = []): Promise<Browser> =>
  chromium.launch({ executablePath, args: [...args, ...(process.getuid?.() === 0 ? ['--no-sandbox'] : [])] });

/** A page of the smallest size, in English. */
export async function newPage(browser: Browser): Promise<Page> {
  const page = await browser.newPage({ viewport: small, locale: 'en-GB', reducedMotion: 'reduce' });
  // also on a busy machine
  page.setDefaultTimeout(120_000);
  return page;
}

/** Records errors of a page, and violations of its content security policy, from now on. The list grows. */
export function complaintsOf(page: Page): readonly string[] {
  const complaints: string[] = [];
  page.on('pageerror', (error) => complaints.push(String(error)));
  page.on('console', (message) => {
    if (message.type() === 'error') complaints.push(message.text());
  });
  return complaints;
}

/** What a page in a browser saves after a click. */
export async function savedBy(page: Page, click: () => Promise<void>): Promise<{ name: string; content: Buffer }> {
  const [download] = await Promise.all([page.waitForEvent('download'), click()]);
  return { name: download.suggestedFilename(), content: await readFile(await download.path()) };
}

/** The whole product in a browser: the built interface, the web server, and an engine with its own directories. */
export async function openFace(executablePath: string): Promise<OpenFace> {
  const root = await mkdtemp(join(tmpdir(), 'barque-e2e-'));
  await buildFace(join(root, 'face'));
  const face = programFolder('face', pathToFileURL(join(root, 'program')).href);
  const engine = openEngine({ home: join(root, 'home'), config: join(root, 'config'), host: 'web', version: '0.0.0' });
  const web = await serveWeb(engine.api, { face, port: 0 });
  const browser = await launch(executablePath);
  const page = await newPage(browser);
  const complaints = complaintsOf(page);
  await page.goto(web.address);
  return {
    page,
    api: engine.api,
    address: web.address,
    complaints,
    close: async () => {
      await browser.close();
      await engine.close();
      await web.close();
      await rm(root, { recursive: true, force: true });
    },
  };
}

interface Violation {
  readonly id: string;
  readonly impact: string;
  readonly nodes: readonly { readonly html: string }[];
}

/** Serious accessibility problems that axe finds on the page, one line each. */
export async function seriousFaults(page: Page): Promise<string[]> {
  await page.evaluate(await readFile('node_modules/axe-core/axe.min.js', 'utf8'));
  const violations = await page.evaluate<Violation[]>('axe.run().then((result) => result.violations)');
  return violations
    .filter(({ impact }) => impact === 'serious' || impact === 'critical')
    .map(({ id, nodes }) => `${id}: ${nodes.map(({ html }) => html.slice(0, 120)).join(' | ')}`);
}

let layout: Promise<string> | undefined;

/** Layout problems on the present page, one line each, from test/face/misfits. */
export async function misfits(page: Page): Promise<string[]> {
  layout ??= bundled('test/face/misfits.ts', 'layout');
  return page.evaluate<string[]>(`${await layout}; layout.misfits()`);
}

/** The compiled code of a module, which a page can use under a global name. */
async function bundled(path: string, globalName: string): Promise<string> {
  const { outputFiles } = await build({ entryPoints: [path], bundle: true, write: false, format: 'iife', globalName });
  return outputFiles[0]?.text ?? '';
}

/**
 * Takes pictures of the present screen in both languages and both themes, and one in 4K; `settled` exists when the screen is
 * complete. Also checks the layout of each.
 * @param folder the subdirectory for the pictures
 */
export async function photograph(page: Page, name: string, settled: string, folder = '.'): Promise<void> {
  await mkdir(join(pictures, folder), { recursive: true });
  await page.setViewportSize(small);
  const misplaced: string[] = [];
  const take = async (picture: string) => {
    await page.locator(settled).first().waitFor();
    await page.screenshot({ path: join(pictures, folder, `${picture}.png`), animations: 'disabled' });
    misplaced.push(...(await misfits(page)).map((fault) => `${picture}: ${fault}`));
  };
  for (const language of ['中文', 'English'])
    for (const theme of ['dark', 'light']) {
      // as an event, because an open dialog blocks the pointer
      await page.locator('.header label', { hasText: language }).dispatchEvent('click');
      await page.locator(`html[lang^=${language === 'English' ? 'en' : 'zh'}]`).waitFor();
      const themed = page.locator(`html[data-mantine-color-scheme=${theme}]`);
      if ((await themed.count()) === 0) await page.locator('.header .end button').dispatchEvent('click');
      await themed.waitFor();
      const variant = `${language === 'English' ? 'en' : 'zh'}-${theme}`;
      await take(`${name}-${variant}`);
      for (const size of allPictures ? [middle, large] : variant === 'en-light' ? [large] : []) {
        await page.setViewportSize(size);
        await take(`${name}-${variant}-${size.width}`);
      }
      await page.setViewportSize(small);
    }
  expect(misplaced).toEqual([]);
}
