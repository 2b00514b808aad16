import { describe, expect, it } from 'vitest';
import { addCosts, computeCost, type Sample, sum } from './critical-path.ts';

/** Samples at every second, from the processor seconds that each host uses in each second. The counters start at 100. */
const sampleEverySecond = (usage: Readonly<Record<string, readonly number[]>>): Sample[] =>
  Array.from({ length: (Object.values(usage)[0]?.length ?? 0) + 1 }, (_, at) => ({
    at,
    used: Object.fromEntries(Object.entries(usage).map(([host, times]) => [host, 100 + sum(times.slice(0, at))])),
  }));

describe('the cost of a run on two shared processors', () => {
  it('counts an interval in which all processors are busy as the CPU time of the busiest host', () => {
    const samples = sampleEverySecond({ m1: [0.75], m2: [0.5], m3: [0.5], operator: [0.25] });
    expect(computeCost(samples, 2, 1)).toEqual({
      wall: 1,
      criticalPath: 0.75,
      criticalPathIfParallel: 0.375,
      cpu: { m1: 0.75, m2: 0.5, m3: 0.5, operator: 0.25 },
    });
  });

  it('counts an interval with idle processors in full', () => {
    const samples = sampleEverySecond({ m1: [0, 0.5], m2: [0, 0.5], m3: [0, 0.5] });
    expect(computeCost(samples, 2, 2)).toMatchObject({ criticalPath: 2, criticalPathIfParallel: 2 });
  });

  it('neither shortens nor lengthens an interval in which one host uses both processors', () => {
    expect(computeCost(sampleEverySecond({ m1: [2], m2: [0] }), 2, 1)).toMatchObject({
      criticalPath: 1,
      criticalPathIfParallel: 1,
    });
  });

  it('ends at the given moment, also within an interval', () => {
    const busy = [0.5, 0.5, 0.5];
    const samples = sampleEverySecond({ m1: busy, m2: busy, m3: busy, w1: busy });
    expect(computeCost(samples, 2, 1.5)).toMatchObject({ wall: 1.5, criticalPath: 0.75, cpu: { m1: 0.75 } });
  });

  it('counts time without samples in full', () => {
    expect(computeCost([], 2, 3)).toEqual({ wall: 3, criticalPath: 3, criticalPathIfParallel: 3, cpu: {} });
  });

  it('adds up over consecutive runs', () => {
    const cost = { wall: 4, criticalPath: 3, criticalPathIfParallel: 2, cpu: { m1: 1 } };
    expect(addCosts([cost, cost])).toEqual({ wall: 8, criticalPath: 6, criticalPathIfParallel: 4, cpu: { m1: 2 } });
  });
});
