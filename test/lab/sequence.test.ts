import { expect, test, vi } from 'vitest';
import { type ScenarioOutcome, runScenario } from './play.ts';
import type { Sharing, SharingScenario } from './scenarios/shared-cluster.ts';
import type { Stage } from './scenarios/stage.ts';
import { type LabDriver, runSequence, type SequenceOptions } from './sequence.ts';

const print = () => undefined;
const { signal } = new AbortController();
const fail = () => Promise.reject(new Error('failed'));

type Fake = readonly [name: string, etcd?: Sharing['etcd'], leaves?: Sharing['leaves']];

/** Runs fake scenarios on a fake lab whose clusters are numbers, and returns the events. A scenario named `fails` fails. */
async function recordEvents(
  fakes: readonly Fake[],
  driver: Partial<LabDriver<number>> = {},
  options: Partial<SequenceOptions> = {},
) {
  const events: string[] = [];
  let clusters = 0;
  const scenarios = fakes.map(([name, etcd, leaves = 'healthy']): SharingScenario<number> => {
    const run = (_: Stage, cluster?: number) => {
      events.push(cluster === undefined ? name : `${name} on ${cluster}`);
      return name === 'fails' ? fail() : Promise.resolve();
    };
    return { name, shows: '', minutes: 1, run, ...(etcd && { shares: { etcd, leaves, run } }) };
  });
  await runSequence(
    scenarios,
    {
      run: (scenario) => runScenario(scenario, { keep: false, signal, print }),
      deploy: () => Promise.resolve(++clusters),
      isHealthy: () => Promise.resolve(true),
      bind: (_, cluster) => cluster,
      clear: () => Promise.resolve(void events.push('clear')),
      ...driver,
    },
    { keep: false, signal, skips: () => Promise.resolve(false), onPlayed: () => undefined, ...options },
  );
  return events.join(', ');
}

test('a lab cluster is reused until a scenario changes it', async () => {
  const reused: boolean[] = [];
  const fakes: Fake[] = [
    ['a', 'external'],
    ['b', 'external', 'changed'],
    ['c', 'external'],
  ];
  expect(await recordEvents(fakes, {}, { onPlayed: (_, __, one) => void reused.push(one) })).toBe(
    'a on 1, b on 1, clear, c on 2, clear',
  );
  expect(reused).toEqual([false, true, false]);
});

test('the lab is cleared for another etcd topology, and for a scenario with its own nodes', async () => {
  expect(await recordEvents([['a', 'external'], ['b', 'stacked'], ['own']])).toBe('a on 1, clear, b on 2, clear, own, clear');
});

test('after a failure the next scenario gets a new cluster', async () => {
  expect(
    await recordEvents([
      ['fails', 'external'],
      ['b', 'external'],
    ]),
  ).toBe('fails on 1, clear, b on 2, clear');
});

test('an unhealthy cluster is replaced', async () => {
  const isHealthy = () => Promise.resolve(false);
  expect(
    await recordEvents(
      [
        ['a', 'external'],
        ['b', 'external'],
      ],
      { isHealthy },
    ),
  ).toBe('a on 1, clear, b on 2, clear');
});

test('a failed deployment is removed, and the sequence continues', async () => {
  expect(await recordEvents([['a', 'external'], ['own']], { deploy: fail })).toBe('clear, own, clear');
});

test('a cluster is still reused after a skipped scenario', async () => {
  const skips: SequenceOptions['skips'] = ({ name }) => Promise.resolve(name === 'own');
  expect(await recordEvents([['a', 'external'], ['own'], ['b', 'external']], {}, { skips })).toBe('a on 1, b on 1, clear');
});

test('with --keep the sequence stops at the first failure and leaves the nodes running', async () => {
  expect(await recordEvents([['fails', 'external'], ['b']], {}, { keep: true })).toBe('fails on 1');
});

const runFake = (
  run: (stage: Stage) => Promise<void>,
  until = signal,
  onFailure = () => Promise.resolve(),
): Promise<ScenarioOutcome> =>
  runScenario({ name: 'fake', shows: '', minutes: 1, run }, { keep: false, signal: until, print, onFailure });

test('a missed time budget is reported, and does not fail a scenario', async () => {
  const result = await runFake(({ budget }) => {
    budget('short', 3000, 3000);
    budget('long', 3001, 3000);
    return Promise.resolve();
  });
  expect(result).toMatchObject({ passed: true, missed: ['long: 3001 ms, budget 3000 ms'] });
});

test('a failed check fails a scenario, and evidence is collected', async () => {
  const onFailure = vi.fn(() => Promise.resolve());
  expect(await runFake(({ check }) => check('no write is lost', fail), signal, onFailure)).toMatchObject({
    passed: false,
    interrupted: false,
    failed: ['no write is lost'],
  });
  expect(onFailure).toHaveBeenCalledOnce();
});

test.each([false, true])('an aborted scenario counts as interrupted unless a check had failed: %s', async (hasFailed) => {
  const stop = new AbortController();
  const result = await runFake(async ({ check, step }) => {
    if (hasFailed) await check('earlier', fail);
    await step('aborted', () => (stop.abort(), fail()));
  }, stop.signal);
  expect(result).toMatchObject({ passed: false, interrupted: !hasFailed });
});

test('an aborted scenario reports the time since its last step ended', async ({ onTestFinished }) => {
  vi.useFakeTimers({ toFake: ['performance'] });
  onTestFinished(() => void vi.useRealTimers());
  const stop = new AbortController();
  const result = await runFake(async ({ step }) => {
    await step('slow', () => vi.advanceTimersByTimeAsync(320_000));
    await step('aborted', async () => {
      await vi.advanceTimersByTimeAsync(7000);
      stop.abort();
      await fail();
    });
  }, stop.signal);
  expect(result).toMatchObject({ interrupted: true, seconds: 327, silentSeconds: 7 });
});

test('a scenario that ignores its signal is abandoned', async ({ onTestFinished }) => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  onTestFinished(() => void vi.useRealTimers());
  const stop = new AbortController();
  const result = runFake(() => new Promise(() => undefined), stop.signal);
  stop.abort();
  await vi.advanceTimersByTimeAsync(30_000);
  expect((await result).passed).toBe(false);
});
