import { describe, expect, test } from 'vitest';
import type { Result, Results } from './result.ts';
import { readResults } from './results.ts';
import {
  type Areas,
  candidatesWithin,
  chooseRound,
  estimateSeconds,
  hasHung,
  inPlayingOrder,
  neededSeconds,
  remainingAt,
  roundLimitSeconds,
  totalSeconds,
  withoutPassAt,
} from './round.ts';
import { areas, forRelease, rotating, scenarios, findScenarios } from './scenarios/all.ts';
import type { Sharing, SharingScenario } from './scenarios/shared-cluster.ts';

const run = () => Promise.resolve();
const fake = (name: string, expectedSeconds = 100, shares?: Omit<Sharing, 'run'>): SharingScenario => ({
  name,
  shows: '',
  minutes: 1,
  expectedSeconds,
  run,
  ...(shares && { shares: { ...shares, run } }),
});
const ran = (day: number, more: Partial<Result> = {}): Result => ({
  commit: 'aaaa',
  date: `2026-01-${String(day).padStart(2, '0')}`,
  passed: true,
  seconds: 100,
  measured: [],
  ...more,
});
const names = (some: readonly SharingScenario[]): string[] => some.map(({ name }) => name);

describe('choosing the lab scenarios for a time-limited run', () => {
  const variants: Areas<SharingScenario> = { area: [[fake('a'), fake('b'), fake('c')]] };

  test.each<[string, Results, string]>([
    ['that ran longest ago', { a: ran(3), b: ran(1), c: ran(2) }, 'b'],
    [
      'that ran earliest on one day',
      { a: ran(1, { finished: '2026-01-01T09:00:00Z' }), b: ran(2), c: ran(1, { finished: '2026-01-01T08:00:00Z' }) },
      'c',
    ],
    ['that never ran', { a: ran(1), b: ran(1) }, 'c'],
    ['that failed', { a: ran(1), b: ran(9, { passed: false }) }, 'b'],
  ])("picks, among a scenario's variants, only the one %s", (_, results, name) => {
    expect(names(chooseRound(variants, results))).toEqual([name]);
  });

  test('covers every feature area, then adds the least recently run scenarios that fit the time budget', () => {
    const two = { x: [[fake('a')], [fake('b')], [fake('c')]], y: [[fake('d')]] };
    expect(names(chooseRound(two, { a: ran(3), b: ran(1), c: ran(2), d: ran(9) }, 300))).toEqual(['b', 'c', 'd']);
  });

  test('reserves time for the remaining feature areas', () => {
    const two = { x: [[fake('long', 500)], [fake('short')]], y: [[fake('other')]] };
    expect(names(chooseRound(two, { short: ran(1), other: ran(2) }, 550))).toEqual(['short', 'other']);
  });

  test.each<[string, number, Results, string]>([
    ['the most urgent scenario may use the margin to the time limit', 200, { short: ran(1), other: ran(2) }, 'long'],
    ['a less urgent scenario may not use the margin', 200, { short: ran(1), other: ran(2, { passed: false }) }, 'short'],
    ['the most urgent scenario may not exceed the time limit', 50, { short: ran(1), other: ran(2) }, 'short'],
  ])('%s', (_, secondsLeft, results, name) => {
    const two = { x: [[fake('long', roundLimitSeconds - secondsLeft)], [fake('short')]], y: [[fake('other')]] };
    expect(names(chooseRound(two, results))).toEqual([name, 'other']);
  });

  test('resumes a lab run with the scenarios that have no result for the commit under test', () => {
    const results = { a: ran(1), b: ran(1, { passed: false }), c: ran(1, { commit: 'bbbb' }) };
    expect(
      names(
        remainingAt(
          'aaaa',
          ['a', 'b', 'c', 'd'].map((name) => fake(name)),
          results,
        ),
      ),
    ).toEqual(['c', 'd']);
  });

  test('groups scenarios that share a cluster, and runs those that change the cluster last', () => {
    const some = [
      ...[fake('smoke'), fake('alone')],
      fake('breaks', 100, { etcd: 'external', leaves: 'changed' }),
      fake('stacked', 100, { etcd: 'stacked', leaves: 'healthy' }),
      fake('keeps', 100, { etcd: 'external', leaves: 'healthy' }),
    ];
    expect(names(inPlayingOrder(some))).toEqual(['smoke', 'keeps', 'breaks', 'stacked', 'alone']);
    expect(totalSeconds(some, {})).toBe(500 - 80);
  });
});

test("a scenario's duration is estimated from its last passing run, including the deployment time", () => {
  const estimates = [ran(1), ran(1, { reusedCluster: true }), ran(1, { passed: false })].map((a) =>
    estimateSeconds(fake('a', 7), { a }),
  );
  expect(estimates).toEqual([100, 180, 7]);
  expect(neededSeconds(fake('a'), { a: ran(1) })).toBe(150);
});

test('a deployment on a slow machine is no hang', () => {
  const hangs = [0, 330, 401].map((silentSeconds) => hasHung(fake('a'), { a: ran(1) }, silentSeconds));
  expect(hangs).toEqual([false, false, true]);
});

test('a time-limited run picks the scenarios with changed code whose last automated run passed', () => {
  const all = ['long', 'short', 'same', 'failed', 'attended', 'new'].map((name) => fake(name));
  const finished = '2026-01-01T00:00:00.000Z';
  const results = {
    long: ran(1, { finished, seconds: 200 }),
    short: ran(1, { finished }),
    same: ran(1, { finished }),
    failed: ran(1, { finished, passed: false }),
    attended: ran(1),
  };
  const hasChanged = (name: string) => name !== 'same';
  expect(names(candidatesWithin(all, results, hasChanged))).toEqual(['short', 'long']);
});

test('a run from a base commit leaves out only what has passed since, with everything committed', () => {
  const results = {
    passed: ran(1, { commit: 'bbbbbbbb' }),
    older: ran(1, { commit: 'cccccccc' }),
    failed: ran(1, { commit: 'aaaaaaaa', passed: false }),
    uncommitted: ran(1, { commit: 'aaaaaaaa+' }),
  };
  const all = [...Object.keys(results), 'new'].map((name) => fake(name));
  expect(names(withoutPassAt(['a'.repeat(40), 'b'.repeat(40)], all, results))).toEqual(['older', 'failed', 'uncommitted', 'new']);
});

describe('the scenarios of the lab', () => {
  test('have distinct names', () => {
    expect(new Set(names(scenarios)).size).toBe(scenarios.length);
  });

  test('are found by name or by name prefix', () => {
    expect(names(findScenarios(['power/4-5', 'upgrade']))).toEqual(['power/4-5', 'upgrade']);
    expect(names(findScenarios(['power']))).toEqual(['power/1-3', 'power/4-5']);
    expect(names(findScenarios(['life']))).toEqual(['life-stacked']);
    expect(() => findScenarios(['none'])).toThrow("no scenario 'none'");
  });

  test('of a release cover every area, and begin with smoke as a round does', () => {
    const absent = Object.entries(areas).filter(([, behaviours]) => !behaviours.flat().some((one) => forRelease.includes(one)));
    expect(absent.map(([area]) => area)).toEqual([]);
    expect(forRelease[0]?.name).toBe('smoke');
    expect(rotating[0]?.name).toBe('smoke');
  });
});

test('with the recorded durations, each lab run covers all feature areas in time, and every scenario eventually runs', () => {
  const results: Record<string, Result> = { ...readResults() };
  const unplayed = new Set(rotating);
  // each round plays the scenario that has waited longest, unless that is too long for any round
  for (let round = 1; round <= rotating.length && unplayed.size > 0; round++) {
    const chosen = chooseRound(areas, results);
    const absent = Object.entries(areas).filter(([, behaviours]) => !behaviours.flat().some((one) => chosen.includes(one)));
    expect(absent.map(([area]) => area)).toEqual([]);
    expect(totalSeconds(chosen, results)).toBeLessThan(roundLimitSeconds);
    const finished = new Date(Date.UTC(2100, 0, round)).toISOString();
    for (const one of chosen) {
      unplayed.delete(one);
      results[one.name] = ran(1, { seconds: estimateSeconds(one, results), finished });
    }
  }
  expect(names([...unplayed])).toEqual([]);
});
