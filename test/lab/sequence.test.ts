import { expect, test, vi } from 'vitest';
import { type ScenarioOutcome, runScenario } from './play.ts';
import type { ClusterScenario, EtcdTopology } from './scenarios/standard-cluster.ts';
import type { Stage } from './scenarios/stage.ts';
import { type LabDriver, runSequence, type SequenceOptions } from './sequence.ts';

const print = () => undefined;
const { signal } = new AbortController();
const fail = () => Promise.reject(new Error('failed'));

type Fake = readonly [name: string, etcd?: EtcdTopology];

/** Runs fake scenarios on a fake lab whose clusters are numbers, and returns the events. A scenario named `fails` fails. */
async function recordEvents(
  fakes: readonly Fake[],
  driver: Partial<LabDriver<number>> = {},
  options: Partial<SequenceOptions> = {},
) {
  const events: string[] = [];
  let clusters = 0;
  const scenarios = fakes.map(([name, etcd]): ClusterScenario<number> => {
    const run = (_: Stage, cluster?: number) => {
      events.push(cluster === undefined ? name : `${name} on ${cluster}`);
      return name === 'fails' ? fail() : Promise.resolve();
    };
    return { name, shows: '', minutes: 1, run, ...(etcd && { standard: { etcd, run } }) };
  });
  await runSequence(
    scenarios,
    {
      run: (scenario) => runScenario(scenario, { keep: false, signal, print }),
      takeSnapshot: () => {
        const cluster = ++clusters;
        const remove = () => Promise.resolve(void events.push(`remove ${cluster}`));
        return Promise.resolve({ start: () => Promise.resolve(cluster), remove });
      },
      clear: () => Promise.resolve(void events.push('clear')),
      ...driver,
    },
    { keep: false, signal, skips: () => Promise.resolve(false), onPlayed: () => undefined, ...options },
  );
  return events.join(', ');
}

const external = (...names: string[]): Fake[] => names.map((name) => [name, 'external']);

test('neighbours on the standard cluster start from one snapshot, also after a failure', async () => {
  const reused: boolean[] = [];
  expect(await recordEvents(external('a', 'fails', 'c'), {}, { onPlayed: (_, __, one) => void reused.push(one) })).toBe(
    'a on 1, clear, fails on 1, clear, c on 1, clear, remove 1',
  );
  expect(reused).toEqual([false, true, true]);
});

test('a snapshot is removed before another is taken', async () => {
  expect(await recordEvents([...external('a', 'b'), ['c', 'stacked'], ['d', 'stacked']])).toBe(
    'a on 1, clear, b on 1, clear, remove 1, c on 2, clear, d on 2, clear, remove 2',
  );
});

test('no snapshot is taken for a single scenario', async () => {
  expect(await recordEvents([['a', 'external'], ['b', 'stacked'], ['own']])).toBe('a, clear, b, clear, own, clear');
});

test('after a failed deployment the next scenario deploys again', async () => {
  expect(await recordEvents(external('a', 'b'), { takeSnapshot: fail })).toBe('clear, b, clear');
});

test('a skipped scenario keeps the snapshot for its own topology only', async () => {
  const skips: SequenceOptions['skips'] = ({ name }) => Promise.resolve(name === 'skipped');
  expect(await recordEvents([...external('a', 'skipped', 'b'), ['skipped', 'stacked'], ['c', 'stacked']], {}, { skips })).toBe(
    'a on 1, clear, b on 1, clear, remove 1, c, clear',
  );
});

test('with --keep the sequence stops at the first failure and leaves the nodes running', async () => {
  expect(await recordEvents(external('fails', 'b'), {}, { keep: true })).toBe('fails on 1, remove 1');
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

test('a scenario that ignores its signal is abandoned', async ({ onTestFinished }) => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  onTestFinished(() => void vi.useRealTimers());
  const stop = new AbortController();
  const result = runFake(() => new Promise(() => undefined), stop.signal);
  stop.abort();
  await vi.advanceTimersByTimeAsync(30_000);
  expect((await result).passed).toBe(false);
});
