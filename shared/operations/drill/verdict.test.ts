import { expect, test } from 'vitest';
import { faultWith, injectedAt } from '../../../test/fixtures/drill.ts';
import { probeResult } from '../run/fault-result.ts';
import { faultLine, findingsOf, hasPassed } from './verdict.ts';

const codes = (...given: Parameters<typeof faultWith>) => findingsOf(faultWith(...given)).map(({ code }) => code);
const isApi = (probe: string) => probe.startsWith('api');
const everyThird = (probe: string, seconds: number, n: number) => probe === 'api-write-new' && seconds < 15 && n % 3 === 0;

test('an outage passes up to its budget, and fails beyond it', () => {
  expect(codes((probe, seconds) => seconds <= (isApi(probe) ? 10 : 5))).toEqual([]);
  expect(findingsOf(faultWith((probe, seconds) => isApi(probe) && seconds <= 10.1))).toEqual([
    {
      code: 'drill.over-budget',
      host: 'm1',
      params: { fault: 'master-network', probe: 'api-read-new', seconds: 10.1, budget: 10 },
    },
  ]);
  expect(codes((probe, seconds) => probe === 'dns' && seconds <= 5.1)).toEqual(['drill.over-budget']);
});

test('a share of the requests that fails until the end is blamed on a load balancer only if there is one', () => {
  expect(codes(everyThird)).toEqual(['drill.no-health-check']);
  expect(codes(everyThird, { isBalanced: false })).toEqual(['drill.keeps-failing']);
  expect(codes((probe, seconds, n) => seconds < 6 && everyThird(probe, seconds, n))).toEqual([]);
  expect(codes((_, seconds, n) => seconds > 15 && n % 3 === 0)).toEqual([]);
});

test("a Service may lose a share of its requests: Kubernetes removes a lost node's endpoints only after 40 s", () => {
  expect(codes((probe, seconds, n) => probe === 'service' && seconds < 15 && n % 2 === 0)).toEqual([]);
});

test('a reused connection that hangs while new ones work', () => {
  expect(codes((probe, seconds) => probe.endsWith('reused') && seconds < 15)).toEqual(['drill.stale-connections']);
});

test('the VIP on two masters fails without any outage, and on none it is the cause of one', () => {
  expect(codes(() => false, { holders: ['m2', 'm3'] })).toEqual(['drill.split-brain']);
  expect(codes((probe, seconds) => isApi(probe) && seconds < 15, { holders: [] })).toEqual(['drill.no-vip']);
});

test('a probe that sent nothing, or a cluster that did not recover, does not pass', () => {
  const silent = probeResult({ id: 'dns', periodMs: 250, budgetMs: 5000 }, [], { from: injectedAt, to: injectedAt + 20_000 });
  expect(codes(() => false, { probes: [silent] })).toEqual(['drill.probe-failed']);
  expect(hasPassed(faultWith(() => false, { recoveredAt: undefined }))).toBe(false);
});

test('a fault in a line', () => {
  const result = faultWith((probe, seconds) => probe === 'api-write-new' && seconds <= 0.8);
  expect(faultLine(result, 'en')).toBe('Master isolated (m1): passed; longest outage 0.8 s (API writes, new connections)');
  expect(
    faultLine(
      faultWith(() => false),
      'zh',
    ),
  ).toBe('隔离 master 网络（m1）：通过；无中断');
});
