import { loadavg } from 'node:os';
import { launch } from '../e2e/face.ts';
import { browserHere } from '../e2e/needs.ts';
import { serveStage } from '../e2e/stage-page.ts';
import { afterDeployment, beforeDeployment, type Measure, nodes, patience } from './face-scenes.ts';
import { median, row, table } from './figures.ts';
import { firstLoad, mostFirstLoad } from './first-load.ts';
import { type Frames, framesOf, scroll } from './frames.ts';

/** Goals, in KB gzipped, ms, ms and MB. */
const goals = { load: mostFirstLoad, paint: 1500, frame: 50, memory: 400 };

/**
 * Measures the UI: the size of the initial JavaScript, the first paint, and frames and memory of every page that grows with the
 * number of nodes. An empty page shows the delays of the machine itself. The results are medians.
 * @returns whether all goals are met
 */
export async function face(runs = 5): Promise<boolean> {
  const size = await firstLoad();
  const executable = browserHere();
  if (executable === undefined) throw new TypeError('this machine has no chromium');
  const stage = await serveStage();
  const paints: number[] = [];
  const load: string[] = [];
  const framesByScenario = new Map<string, readonly Frames[]>();
  const measure: Measure = async (name, page, act) => {
    framesByScenario.set(name, [...(framesByScenario.get(name) ?? []), await framesOf(page, act)]);
  };
  try {
    for (let run = 0; run < runs; run++) {
      const browser = await launch(executable);
      try {
        const page = await browser.newPage({ viewport: { width: 1280, height: 720 } });
        page.setDefaultTimeout(patience);
        // warm up, so that the start of the page's process is not measured
        await scroll(page, 'body', 1000);
        await measure('an empty page', page, () => scroll(page, 'body', 2000));
        await page.goto(stage.url);
        await page.locator('h1').waitFor();
        paints.push(await page.evaluate<number>(firstPaint));
        await afterDeployment(page, stage.url, measure);
      } finally {
        await browser.close();
      }
      await beforeDeployment(executable, measure);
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
    row(`${nodes} nodes`, 'longest frame', 'longest task (processor)', 'memory'),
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
