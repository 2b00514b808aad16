import { describe, expect, test } from 'vitest';
import { runCheckSummary, runCheckParams, buildTestSite } from '../../test/fixtures/findings.ts';
import { clock } from './clock.ts';

const hour = 3_600_000;
const skewOnAllHosts = (skewMs: number) => Object.fromEntries(['m1', 'm2', 'm3', 'w1'].map((name) => [name, { skewMs }]));

describe('clocks', () => {
  test("if all hosts agree and differ by an hour from the operator's clock, the operator's clock is reported once", () => {
    expect(runCheckSummary(clock, { facts: skewOnAllHosts(hour) })).toEqual(['blocker - check.operator-clock']);
    expect(runCheckParams(clock, { facts: skewOnAllHosts(-hour) })).toEqual([{ seconds: -3600, limit: 60, hosts: 4 }]);
  });

  test('if one host differs by an hour, that host is reported', () => {
    expect(runCheckSummary(clock, { facts: { m2: { skewMs: hour } } })).toEqual(['blocker m2 check.clock']);
  });

  test("a host is compared with the other hosts, not with the operator's clock", () => {
    const facts = { ...skewOnAllHosts(hour), w1: { skewMs: 0 } };
    expect(runCheckSummary(clock, { facts })).toEqual(['blocker - check.operator-clock', 'blocker w1 check.clock']);
    expect(runCheckParams(clock, { facts })[1]).toMatchObject({ seconds: -3600 });
  });

  test('a clock skew that would prevent every join cannot be accepted', () => {
    const isAcceptable = (skewMs: number) =>
      clock.run(buildTestSite({ facts: { m2: { skewMs } } })).map((finding) => finding.acceptable);
    expect([hour / 6, hour / 3, -hour, -24 * hour].map(isAcceptable)).toEqual([[true], [false], [true], [false]]);
  });

  test('a skew of a few seconds causes a warning, and a skew under one second does not', () => {
    expect(runCheckSummary(clock, { facts: { m1: { skewMs: 999 }, m2: { skewMs: -999 } } })).toEqual([]);
    expect(runCheckSummary(clock, { facts: { m1: { skewMs: 1000 }, m2: { skewMs: -59_999 }, m3: { skewMs: 60_000 } } })).toEqual([
      'warning m1 check.clock',
      'warning m2 check.clock',
      'blocker m3 check.clock',
    ]);
  });
});
