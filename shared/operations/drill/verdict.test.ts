import { expect, test } from 'vitest';
import { buildFaultResult, injectedAt } from '../../../test/fixtures/drill.ts';
import { probeResult } from '../run/fault-result.ts';
import { formatFaultResult, evaluateFault, hasPassed } from './verdict.ts';

const findingCodes = (...args: Parameters<typeof buildFaultResult>) =>
  evaluateFault(buildFaultResult(...args)).map(({ code }) => code);
const isApi = (probe: string) => probe.startsWith('api');
const everyThird = (probe: string, seconds: number, n: number) => probe === 'api-write-new' && seconds < 15 && n % 3 === 0;

test('an outage passes a failover drill up to the downtime budget, and fails beyond it', () => {
  expect(findingCodes((probe, seconds) => seconds <= (isApi(probe) ? 10 : 5))).toEqual([]);
  expect(evaluateFault(buildFaultResult((probe, seconds) => isApi(probe) && seconds <= 10.1))).toEqual([
    {
      code: 'drill.over-budget',
      host: 'm1',
      params: { fault: 'master-network', probe: 'api-read-new', seconds: 10.1, budget: 10 },
    },
  ]);
  expect(findingCodes((probe, seconds) => probe === 'dns' && seconds <= 5.1)).toEqual(['drill.over-budget']);
});

test('persistent partial failures are attributed to the load balancer only if the cluster has one', () => {
  expect(findingCodes(everyThird)).toEqual(['drill.no-health-check']);
  expect(findingCodes(everyThird, { isBalanced: false })).toEqual(['drill.keeps-failing']);
  expect(findingCodes((probe, seconds, n) => seconds < 6 && everyThird(probe, seconds, n))).toEqual([]);
  expect(findingCodes((_, seconds, n) => seconds > 15 && n % 3 === 0)).toEqual([]);
});

test("a Service may lose a share of its requests: Kubernetes removes a lost node's endpoints only after 40 s", () => {
  expect(findingCodes((probe, seconds, n) => probe === 'service' && seconds < 15 && n % 2 === 0)).toEqual([]);
});

test('reports stale connections if a reused connection hangs while new ones work', () => {
  expect(findingCodes((probe, seconds) => probe.endsWith('reused') && seconds < 15)).toEqual(['drill.stale-connections']);
});

test('reports split brain if two masters hold the VIP, and a missing VIP if none does', () => {
  expect(findingCodes(() => false, { holders: ['m2', 'm3'] })).toEqual(['drill.split-brain']);
  expect(findingCodes((probe, seconds) => isApi(probe) && seconds < 15, { holders: [] })).toEqual(['drill.no-vip']);
});

test('a failover drill does not pass if a probe sent nothing or the cluster did not recover', () => {
  const unsent = probeResult({ id: 'dns', periodMs: 250, budgetMs: 5000 }, [], { from: injectedAt, to: injectedAt + 20_000 });
  expect(findingCodes(() => false, { probes: [unsent] })).toEqual(['drill.probe-failed']);
  expect(hasPassed(buildFaultResult(() => false, { recoveredAt: undefined }))).toBe(false);
});

test("formats a fault's result as one line", () => {
  const result = buildFaultResult((probe, seconds) => probe === 'api-write-new' && seconds <= 0.8);
  expect(formatFaultResult(result, 'en')).toBe(
    'Master isolated (m1): passed; longest outage 0.8 s (API writes, new connections)',
  );
  expect(
    formatFaultResult(
      buildFaultResult(() => false),
      'zh',
    ),
  ).toBe('隔离 master 网络（m1）：通过；无中断');
});
