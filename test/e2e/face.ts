import { mkdir, mkdtemp, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { build } from 'esbuild';
import { chromium, type Browser, type Locator, type Page } from 'playwright';
import { expect } from 'vitest';
import { buildRenderer } from '../../build/face.ts';
import { type Engine, openEngine } from '../../electron/engine/api/engine.ts';
import { programFolder } from '../../electron/runtime/program-files.ts';
import { serveWeb } from '../../electron/web/server.ts';

/** The directory for pictures of the screens. */
const pictures = join('coverage', 'screens');

/** The smallest supported size, which most pictures have, and a large one that shows whether a layout is too wide. */
const small = { width: 1280, height: 720 };
const large = { width: 3840, height: 2160 };
const middle = { width: 1920, height: 1080 };
/** With `BARQUE_PICTURES=all` every language and theme is checked and taken in every size: twelve pictures of a screen instead of two. */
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

const browserFlags = [
  ...(process.getuid?.() === 0 ? ['--no-sandbox'] : []),
  // an emulated GPU only costs processor time; benchmarks draw as a user's browser does
  ...(process.env['VITEST'] === undefined ? [] : ['--disable-gpu', '--disable-software-rasterizer']),
];

export const launch = (executablePath: string, args: readonly string[] = []): Promise<Browser> =>
  chromium.launch({ executablePath, args: [...args, ...browserFlags] });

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

/** The files of the interface, built once for all tests of a worker. */
let builtFace: Promise<ReadonlyMap<string, Buffer>> | undefined;

async function faceFiles(): Promise<ReadonlyMap<string, Buffer>> {
  const root = await mkdtemp(join(tmpdir(), 'barque-face-'));
  try {
    await buildRenderer(join(root, 'face'));
    return programFolder('face', pathToFileURL(join(root, 'program')).href);
  } finally {
    await rm(root, { recursive: true, force: true });
  }
}

/** The whole product in a browser: the built interface, the web server, and an engine with its own directories. */
export async function openFace(executablePath: string): Promise<OpenFace> {
  const face = await (builtFace ??= faceFiles());
  const root = await mkdtemp(join(tmpdir(), 'barque-e2e-'));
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

/** In an order that needs one switch from each to the next, and ends as tests begin. */
const variants = [
  ['zh', 'light'],
  ['zh', 'dark'],
  ['en', 'dark'],
  ['en', 'light'],
] as const;
const languageNames = { zh: '中文', en: 'English' } as const;

/** Brings a page to rest as a screenshot does: fonts are loaded, the last change is drawn, and transitions are at their end. */
const atRest = `(async () => {
  await document.fonts.ready;
  for (let frame = 0; frame < 2; frame++) await new Promise(requestAnimationFrame);
  for (const animation of document.getAnimations())
    if (Number.isFinite(animation.effect?.getComputedTiming().endTime)) animation.finish();
})()`;

/**
 * Checks the layout of the present screen in both languages and both themes, and once in 4K; `settled` exists when the screen is
 * complete. Takes a picture in each language.
 * @param folder the subdirectory for the pictures
 */
export async function photograph(page: Page, name: string, settled: string, folder = '.'): Promise<void> {
  await mkdir(join(pictures, folder), { recursive: true });
  await page.setViewportSize(small);
  const misplaced: string[] = [];
  const switchTo = async (wanted: string, control: Locator) => {
    if ((await page.locator(wanted).count()) > 0) return;
    await control.dispatchEvent('click');
    await page.locator(wanted).waitFor();
  };
  const take = async (picture: string, isKept: boolean) => {
    await page.locator(settled).first().waitFor();
    if (isKept) await page.screenshot({ path: join(pictures, folder, `${picture}.png`), animations: 'disabled' });
    else await page.evaluate(atRest);
    misplaced.push(...(await misfits(page)).map((fault) => `${picture}: ${fault}`));
  };
  for (const [language, theme] of variants) {
    // as events, because an open dialog blocks the pointer
    await switchTo(`html[lang^=${language}]`, page.locator('.header label', { hasText: languageNames[language] }));
    await switchTo(`html[data-mantine-color-scheme=${theme}]`, page.locator('.header .end button'));
    const variant = `${language}-${theme}`;
    await take(`${name}-${variant}`, allPictures || theme === 'light');
    for (const size of allPictures ? [middle, large] : variant === 'en-light' ? [large] : []) {
      await page.setViewportSize(size);
      await take(`${name}-${variant}-${size.width}`, allPictures);
    }
    await page.setViewportSize(small);
  }
  expect(misplaced).toEqual([]);
}
