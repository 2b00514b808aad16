import { mkdir, mkdtemp, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { build } from 'esbuild';
import { chromium, type Browser, type Locator, type Page } from 'playwright';
import { expect } from 'vitest';
import { buildRenderer } from '../../build/renderer.ts';
import { type Engine, openEngine } from '../../electron/engine/api/engine.ts';
import { programFolder } from '../../electron/runtime/program-files.ts';
import { serveWeb } from '../../electron/web/server.ts';

/** The directory for screenshots. */
const screenshotDir = join('coverage', 'screens');

/** The smallest supported viewport, used for most screenshots, and a large one that reveals layouts that are too wide. */
const smallViewport = { width: 1280, height: 720 };
const largeViewport = { width: 3840, height: 2160 };
const mediumViewport = { width: 1920, height: 1080 };
/**
 * With `BARQUE_PICTURES=all`, every language and theme is checked and captured in every size: twelve screenshots per screen
 * instead of two.
 */
const allPictures = process.env['BARQUE_PICTURES'] === 'all';

export interface UiSession {
  readonly page: Page;
  /** The engine's API, for test setup. */
  readonly api: Engine['api'];
  /** The URL that Barque prints, with the access token. */
  readonly address: string;
  /** Errors of the page, and violations of its content security policy. */
  readonly pageErrors: readonly string[];
  readonly close: () => Promise<void>;
}

const browserFlags = [
  ...(process.getuid?.() === 0 ? ['--no-sandbox'] : []),
  // an emulated GPU only costs processor time; benchmarks draw as a user's browser does
  ...(process.env['VITEST'] === undefined ? [] : ['--disable-gpu', '--disable-software-rasterizer']),
];

export const launchBrowser = (executablePath: string, args: readonly string[] = []): Promise<Browser> =>
  chromium.launch({ executablePath, args: [...args, ...browserFlags] });

/** A page of the smallest size, in English. */
export async function newPage(browser: Browser): Promise<Page> {
  const page = await browser.newPage({ viewport: smallViewport, locale: 'en-GB', reducedMotion: 'reduce' });
  // also on a busy machine
  page.setDefaultTimeout(120_000);
  return page;
}

/** Records errors of a page, and violations of its content security policy, from now on. The list grows. */
export function collectPageErrors(page: Page): readonly string[] {
  const pageErrors: string[] = [];
  page.on('pageerror', (error) => pageErrors.push(String(error)));
  page.on('console', (message) => {
    if (message.type() === 'error') pageErrors.push(message.text());
  });
  return pageErrors;
}

/** Returns the file that a click downloads. */
export async function captureDownload(page: Page, click: () => Promise<void>): Promise<{ name: string; content: Buffer }> {
  const [download] = await Promise.all([page.waitForEvent('download'), click()]);
  return { name: download.suggestedFilename(), content: await readFile(await download.path()) };
}

/** The files of the UI, built once for all tests of a worker. */
let builtUi: Promise<ReadonlyMap<string, Buffer>> | undefined;

async function buildUiFiles(): Promise<ReadonlyMap<string, Buffer>> {
  const root = await mkdtemp(join(tmpdir(), 'barque-face-'));
  try {
    await buildRenderer(join(root, 'face'));
    return programFolder('face', pathToFileURL(join(root, 'program')).href);
  } finally {
    await rm(root, { recursive: true, force: true });
  }
}

/** Opens the whole product in a browser: the built UI, the web server, and an engine with temporary directories. */
export async function openUi(executablePath: string): Promise<UiSession> {
  const files = await (builtUi ??= buildUiFiles());
  const root = await mkdtemp(join(tmpdir(), 'barque-e2e-'));
  const engine = openEngine({ home: join(root, 'home'), config: join(root, 'config'), host: 'web', version: '0.0.0' });
  const web = await serveWeb(engine.api, { uiFiles: files, port: 0 });
  const browser = await launchBrowser(executablePath);
  const page = await newPage(browser);
  const pageErrors = collectPageErrors(page);
  await page.goto(web.address);
  return {
    page,
    api: engine.api,
    address: web.address,
    pageErrors,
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
export async function findSeriousA11yViolations(page: Page): Promise<string[]> {
  if (!(await page.evaluate<boolean>("'axe' in window")))
    await page.evaluate(await readFile('node_modules/axe-core/axe.min.js', 'utf8'));
  // every rule runs, but the elements that pass are not described
  const violations = await page.evaluate<Violation[]>(
    "axe.run({ resultTypes: ['violations'] }).then((result) => result.violations)",
  );
  return violations
    .filter(({ impact }) => impact === 'serious' || impact === 'critical')
    .map(({ id, nodes }) => `${id}: ${nodes.map(({ html }) => html.slice(0, 120)).join(' | ')}`);
}

let layoutScript: Promise<string> | undefined;

/** Layout problems on the current page, one line each, from test/mock-ui/layout-problems.ts. */
export async function findLayoutProblems(page: Page): Promise<string[]> {
  layoutScript ??= bundleModule('test/mock-ui/layout-problems.ts', 'layout');
  return page.evaluate<string[]>(`${await layoutScript}; layout.findLayoutProblems()`);
}

/** The compiled code of a module, which a page can use under a global name. */
async function bundleModule(path: string, globalName: string): Promise<string> {
  const { outputFiles } = await build({ entryPoints: [path], bundle: true, write: false, format: 'iife', globalName });
  return outputFiles[0]?.text ?? '';
}

/** Ordered so that each needs one switch, ending with the default that tests start with. */
const variants = [
  ['zh', 'light'],
  ['zh', 'dark'],
  ['en', 'dark'],
  ['en', 'light'],
] as const;
const languageNames = { zh: '中文', en: 'English' } as const;

/** Settles the page as a screenshot does: fonts are loaded, the last change is painted, and transitions have finished. */
const settleScript = `(async () => {
  await document.fonts.ready;
  for (let frame = 0; frame < 2; frame++) await new Promise(requestAnimationFrame);
  for (const animation of document.getAnimations())
    if (Number.isFinite(animation.effect?.getComputedTiming().endTime)) animation.finish();
})()`;

export async function settle(page: Page): Promise<void> {
  await page.evaluate(settleScript);
}

/** Switches with an event, because an open dialog blocks the pointer. */
export async function switchTheme(page: Page, theme: 'light' | 'dark'): Promise<void> {
  const themed = page.locator(`html[data-mantine-color-scheme=${theme}]`);
  if ((await themed.count()) > 0) return;
  await page.locator('.header .end button').dispatchEvent('click');
  await themed.waitFor();
  await settle(page);
}

/**
 * Checks the current screen's layout in both languages and themes, and once in 4K, and takes a screenshot in each language.
 * @param readySelector matches once the screen is complete
 * @param folder the subdirectory for the screenshots
 */
export async function captureScreen(page: Page, name: string, readySelector: string, folder = '.'): Promise<void> {
  await mkdir(join(screenshotDir, folder), { recursive: true });
  await page.setViewportSize(smallViewport);
  const layoutProblems: string[] = [];
  const switchTo = async (selector: string, control: Locator) => {
    if ((await page.locator(selector).count()) > 0) return;
    await control.dispatchEvent('click');
    await page.locator(selector).waitFor();
  };
  const capture = async (picture: string, shouldSave: boolean) => {
    await page.locator(readySelector).first().waitFor();
    if (shouldSave) await page.screenshot({ path: join(screenshotDir, folder, `${picture}.png`), animations: 'disabled' });
    else await settle(page);
    layoutProblems.push(...(await findLayoutProblems(page)).map((fault) => `${picture}: ${fault}`));
  };
  for (const [language, theme] of variants) {
    // as events, because an open dialog blocks the pointer
    await switchTo(`html[lang^=${language}]`, page.locator('.header label', { hasText: languageNames[language] }));
    await switchTheme(page, theme);
    const variant = `${language}-${theme}`;
    await capture(`${name}-${variant}`, allPictures || theme === 'light');
    for (const size of allPictures ? [mediumViewport, largeViewport] : variant === 'en-light' ? [largeViewport] : []) {
      await page.setViewportSize(size);
      await capture(`${name}-${variant}-${size.width}`, allPictures);
    }
    await page.setViewportSize(smallViewport);
  }
  expect(layoutProblems).toEqual([]);
}

/** Checks the current screen's layout at a laptop's 1366×768, and takes a screenshot in each language. */
export async function captureLaptopScreen(page: Page, name: string, readySelector: string): Promise<void> {
  await page.setViewportSize({ width: 1366, height: 768 });
  for (const language of ['zh', 'en'] as const) {
    await page.locator('.header label', { hasText: languageNames[language] }).dispatchEvent('click');
    await page.locator(`html[lang^=${language}]`).waitFor();
    await page.locator(readySelector).first().waitFor();
    await page.screenshot({ path: join(screenshotDir, 'laptop', `${name}-${language}.png`), animations: 'disabled' });
    expect.soft(await findLayoutProblems(page), `${name}-${language}`).toEqual([]);
  }
}
