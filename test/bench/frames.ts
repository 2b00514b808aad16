import { readFile } from 'node:fs/promises';
import type { Browser, Page } from 'playwright';
import { z } from 'zod';

/** The rendering performance of a page during a user action. */
export interface Frames {
  /** The longest frame, in ms. */
  readonly frame: number;
  /** The longest task, in ms of processor time. */
  readonly task: number;
  /** The memory of the page's process at the end, in bytes. */
  readonly memory: number;
}

/** Measures every frame of a page during `act`. */
export async function measureFrames(page: Page, act: () => Promise<unknown>): Promise<Frames> {
  const browser = page.context().browser();
  if (browser === null) throw new Error('the page has no browser');
  const stopTrace = await startTrace(browser);
  await page.evaluate(frameWatcher);
  await act();
  const frame = await page.evaluate<number>('longestFrame()');
  return { frame, task: await stopTrace(), memory: await readRendererMemory(browser) };
}

const frameWatcher = `new Promise((begun) => {
  let last, worst = 0, end;
  const frame = (now) => {
    worst = Math.max(worst, now - (last ?? now));
    last = now;
    begun();
    if (end) end(worst);
    else requestAnimationFrame(frame);
  };
  window.longestFrame = () => new Promise((resolve) => requestAnimationFrame(() => (end = resolve)));
  requestAnimationFrame(frame);
})`;

/** Scrolls an element down and up for some ms. */
export const scroll = (page: Page, selector: string, ms: number): Promise<void> =>
  page.evaluate(`new Promise((resolve) => {
    const box = document.querySelector(${JSON.stringify(selector)});
    const height = box.scrollHeight;
    const from = performance.now();
    const frame = (now) => {
      box.scrollTop = (1 - Math.cos((now - from) / 1500)) / 2 * height;
      if (now - from < ${ms}) requestAnimationFrame(frame);
      else resolve();
    };
    requestAnimationFrame(frame);
  })`);

const traceEvents = z.array(
  z.object({
    ph: z.string(),
    name: z.string(),
    pid: z.number(),
    tid: z.number(),
    /** Processor time of the thread, in microseconds. */
    tdur: z.number().optional(),
    args: z.object({ name: z.unknown() }).partial(),
  }),
);
type TraceEvent = z.infer<typeof traceEvents>[number];

/**
 * Starts tracing. Returns a function that stops it and gives the longest task of a page's main thread, in ms of processor time:
 * what it would take on an idle machine.
 */
async function startTrace(browser: Browser): Promise<() => Promise<number>> {
  const session = await browser.newBrowserCDPSession();
  const events: TraceEvent[] = [];
  session.on('Tracing.dataCollected', ({ value }) => {
    for (const event of traceEvents.parse(value)) events.push(event);
  });
  await session.send('Tracing.start', { transferMode: 'ReportEvents', traceConfig: { includedCategories: ['toplevel'] } });
  return async () => {
    const complete = new Promise((resolve) => session.once('Tracing.tracingComplete', resolve));
    await session.send('Tracing.end');
    await complete;
    const threadOf = ({ pid, tid }: TraceEvent) => `${pid} ${tid}`;
    const mainThreads = new Set(events.filter(({ args }) => args.name === 'CrRendererMain').map(threadOf));
    const tasks = events.filter(
      (event) => event.ph === 'X' && event.name.endsWith('RunTask') && mainThreads.has(threadOf(event)),
    );
    return tasks.reduce((longest, { tdur = 0 }) => Math.max(longest, tdur / 1000), 0);
  };
}

/** The memory of the browser's largest renderer process in bytes: resident, including shared memory. */
async function readRendererMemory(browser: Browser): Promise<number> {
  const session = await browser.newBrowserCDPSession();
  const { processInfo } = await session.send('SystemInfo.getProcessInfo');
  const pids = processInfo.filter(({ type }) => type === 'renderer').map(({ id }) => id);
  const sizes = await Promise.all(pids.map((pid) => readFile(`/proc/${pid}/status`, 'latin1').catch(() => '')));
  return Math.max(...sizes.map((text) => Number(/^VmRSS:\s*(\d+) kB$/m.exec(text)?.[1] ?? Number.NaN) * 1024));
}
