import type { Browser } from 'playwright';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { launchBrowser, findLayoutProblems, newPage } from './browser.ts';
import { provideBrowser } from './prerequisites.ts';
import { findA11yTreeProblems } from './screen-reader.ts';

const browser = await provideBrowser();

describe.skipIf(browser === undefined)('detecting layout problems (needs chromium)', () => {
  let instance: Browser;
  beforeAll(async () => {
    instance = await launchBrowser(browser ?? '');
  });
  afterAll(() => instance.close());
  const layoutProblemsIn = async (html: string) => {
    const page = await newPage(instance);
    try {
      await page.setContent(`<!doctype html><main style="font: 16px/1.5 sans-serif">${html}</main>`);
      return await findLayoutProblems(page);
    } finally {
      await page.close();
    }
  };
  const ellipsis = 'display:block; width:80px; overflow:hidden; white-space:nowrap; text-overflow:ellipsis';

  test.each([
    ['text on two lines', '<p>One line</p><p>and a second one</p>'],
    ['truncated text with a tooltip', `<span style="${ellipsis}" title="A long name of a node">A long name of a node</span>`],
    ['scrollable overflow', '<div style="overflow:auto; width:80px; white-space:nowrap">A long name of a node</div>'],
    ['a dialog over other text', '<p>Behind</p><div role="dialog" style="position:fixed; inset:0">Before</div>'],
  ])('reports nothing for %s', async (_, html) => {
    expect(await layoutProblemsIn(html)).toEqual([]);
  });

  test.each([
    ['truncated text', `<span style="${ellipsis}">A long name of a node</span>`, 'cut: “A long name of a node”'],
    [
      'overlapping text',
      '<p style="margin:0; height:8px">The upper</p><p style="margin:0">The lower</p>',
      'over one another: “The upper” and “The lower”',
    ],
    ['a page that is too wide', '<p style="width:1500px">Wide</p>', 'the page is wider than the window'],
    [
      'text beyond the viewport',
      '<p style="position:absolute; left:1270px; white-space:nowrap">Further</p>',
      'beyond the window: “Further”',
    ],
    [
      'text beyond its panel',
      '<section class="panel" style="width:80px; white-space:nowrap">A long name of a node</section>',
      'beyond its panel: “A long name of a node”',
    ],
    [
      'two primary buttons',
      '<button class="mantine-Button-root" data-variant="filled">One</button> <button class="mantine-Button-root" data-variant="filled">Two</button>',
      'to be done first: “One”, “Two”',
    ],
  ])('reports %s', async (_, html, fault) => {
    expect(await layoutProblemsIn(html)).toContain(fault);
  });

  test('reports controls without an accessible name', async () => {
    const page = await newPage(instance);
    await page.setContent('<!doctype html><main><button>×</button><button aria-label="Close">×</button></main>');
    expect(await findA11yTreeProblems(page)).toEqual(['button without a name: <button>×</button>', '0 titles and 1 main parts']);
    await page.close();
  });

  test('reports a layout that is too wide', async () => {
    const page = await newPage(instance);
    await page.setViewportSize({ width: 3840, height: 2160 });
    await page.setContent('<!doctype html><main><span>Left</span><span style="float: right">Right</span></main>');
    expect(await findLayoutProblems(page)).toEqual([expect.stringMatching(/^a column 38\d\d px wide$/)]);
    await page.close();
  });
});
