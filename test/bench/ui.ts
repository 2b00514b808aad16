import { loadavg } from 'node:os';
import { launchBrowser } from '../e2e/browser.ts';
import { findBrowser } from '../e2e/prerequisites.ts';
import { serveMockUi } from '../e2e/mock-ui-server.ts';
import { measureClusterPages, measureWizard, type Measure, nodeCount, timeoutMs } from './ui-scenarios.ts';
import { median, row, table } from './figures.ts';
import { measureFirstLoad, maxFirstLoadKb } from './first-load.ts';
import { type Frames, measureFrames, scroll } from './frames.ts';

/** Goals, in KB gzipped, ms, ms and MB. */
const goals = { load: maxFirstLoadKb, paint: 1500, frame: 50, memory: 400 };

/**
 * Measures the UI: the size of the initial JavaScript, the first paint, and frames and memory of every page that grows with the
 * number of nodes. An empty page shows the delays of the machine itself. The results are medians.
 * @returns whether all goals are met
 */
export async function benchmarkUi(runs = 5): Promise<boolean> {
  const size = await measureFirstLoad();
  const executable = findBrowser();
  if (executable === undefined) throw new TypeError('this machine has no chromium');
  const stage = await serveMockUi();
  const paints: number[] = [];
  const load: string[] = [];
  const framesByScenario = new Map<string, readonly Frames[]>();
  const measure: Measure = async (name, page, act) => {
    framesByScenario.set(name, [...(framesByScenario.get(name) ?? []), await measureFrames(page, act)]);
  };
  try {
    for (let run = 0; run < runs; run++) {
      const browser = await launchBrowser(executable);
      try {
        const page = await browser.newPage({ viewport: { width: 1280, height: 720 } });
        page.setDefaultTimeout(timeoutMs);
        // warm up, so that the start of the page's process is not measured
        await scroll(page, 'body', 1000);
        await measure('an empty page', page, () => scroll(page, 'body', 2000));
        await page.goto(stage.url);
        await page.locator('h1').waitFor();
        paints.push(await page.evaluate<number>(firstPaint));
        await measureClusterPages(page, stage.url, measure);
      } finally {
        await browser.close();
      }
      await measureWizard(executable, measure);
      load.push((loadavg()[0] ?? 0).toFixed(1));
    }
  } finally {
    await stage.close();
  }
  let missed = 0;
  const checkGoal = (values: readonly number[], goal: number, unit: string): string => {
    const figure = Math.round(median(values));
    if (figure <= goal) return `${figure} ${unit}`;
    missed++;
    return `MISSED ${figure} ${unit}`;
  };
  const startupTable = table([
    row('figure', 'goal', 'found'),
    row('first-load JavaScript, gzipped', `${goals.load} KB`, checkGoal([size / 1000], goals.load, 'KB')),
    row('first contentful paint', `${goals.paint} ms`, checkGoal(paints, goals.paint, 'ms')),
    row('load of the machine', '', load.join(', ')),
  ]);
  const pages = table([
    row(`${nodeCount} nodes`, 'longest frame', 'longest task (processor)', 'memory'),
    row('goal', `${goals.frame} ms`, `${goals.frame} ms`, `${goals.memory} MB`),
    ...[...framesByScenario].map(([name, all]) => {
      const samples = (figure: keyof Frames, unit = 1) => all.map((one) => one[figure] / unit);
      const [frame, task] = [checkGoal(samples('frame'), goals.frame, 'ms'), checkGoal(samples('task'), goals.frame, 'ms')];
      return row(name, frame, task, checkGoal(samples('memory', 1e6), goals.memory, 'MB'));
    }),
  ]);
  process.stdout.write(`${startupTable}\n${pages}`);
  return missed === 0;
}

/** The time of the first paint, in ms from the launch of the page. It may still be in the future, so it is waited for. */
const firstPaint = `new Promise((resolve) => {
  new PerformanceObserver((list) => {
    for (const { name, startTime } of list.getEntries()) if (name === 'first-contentful-paint') resolve(startTime);
  }).observe({ type: 'paint', buffered: true });
})`;
