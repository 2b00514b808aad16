import type { Language } from '../../model/language.ts';
import { probeName } from '../../model/probe-names.ts';
import { faultLabels } from '../../plan/resources/fault.ts';
import { type Problem, problem } from '../../problems/problem.ts';
import { longestOutage } from '../run/availability.ts';
import type { FaultResult, ProbeResult } from '../run/fault-result.ts';
import { isSimulated } from './example.ts';

/** Requests that keep failing for this long after the allowed outage (the budget) count as a persistent failure, in ms. */
const persistentMs = 2000;

const isApiProbe = ({ probe }: ProbeResult): boolean => probe.startsWith('api-');
export const isOverBudget = (probe: ProbeResult): boolean => longestOutage(probe) > probe.budgetMs;
export const inSeconds = (ms: number): number => Math.round(ms / 100) / 10;

/** Returns the most likely reasons why an injected fault fails the failover drill; empty if it passes. */
export function evaluateFault(result: FaultResult): Problem[] {
  const { fault, host, holders: vipHolders, isBalanced: usesLoadBalancer, injectedAt, healedAt, probes } = result;
  const location = { host };
  const findWorstOutage = (candidates: readonly ProbeResult[]) => {
    const [first] = candidates.filter(isOverBudget).toSorted((a, b) => longestOutage(b) - longestOutage(a));
    return first && { fault, probe: first.probe, seconds: inSeconds(longestOutage(first)), budget: first.budgetMs / 1000 };
  };
  const apiFinding = (): Problem | undefined => {
    if (vipHolders !== undefined && vipHolders.length > 1)
      return problem('drill.split-brain', { fault, holders: vipHolders }, location);
    if (vipHolders?.length === 0) return problem('drill.no-vip', { fault }, location);
    const newConnectionProbes = probes.filter((probe) => isApiProbe(probe) && probe.probe.endsWith('-new'));
    const outage = findWorstOutage(newConnectionProbes);
    if (outage) return problem('drill.over-budget', outage, location);
    const failing = newConnectionProbes.find(({ errors, budgetMs }) =>
      errors.some(({ from, to }) => Math.min(to, healedAt) - Math.max(from, injectedAt + budgetMs) >= persistentMs),
    );
    if (failing)
      return problem(
        usesLoadBalancer ? 'drill.no-health-check' : 'drill.keeps-failing',
        { fault, failed: failing.failed, sent: failing.sent },
        location,
      );
    const stale = findWorstOutage(probes.filter(isApiProbe));
    return stale && problem(usesLoadBalancer ? 'drill.stale-connections' : 'drill.over-budget', stale, location);
  };
  const workloads = probes.filter((probe) => !isApiProbe(probe)).flatMap((probe) => findWorstOutage([probe]) ?? []);
  return [
    ...[apiFinding() ?? []].flat(),
    ...workloads.map((outage) => problem('drill.over-budget', outage, location)),
    ...probes.filter(({ sent }) => sent === 0).map(({ probe }) => problem('drill.probe-failed', { probe }, location)),
  ];
}

export const hasPassed = (result: FaultResult): boolean => result.recoveredAt !== undefined && evaluateFault(result).length === 0;

/** Formats a fault's result as one line: its longest outage, and whether it passed. */
export function formatFaultResult(result: FaultResult, language: Language): string {
  const [worst] = result.probes.toSorted((a, b) => longestOutage(b) - longestOutage(a));
  const ms = worst ? longestOutage(worst) : 0;
  const [name, probe, seconds] = [faultLabels[result.fault][language], probeName(worst?.probe ?? '', language), inSeconds(ms)];
  const [en, zh] = isSimulated(result) ? ['[simulated] ', '[模拟] '] : ['', ''];
  return {
    en: `${en}${name} (${result.host}): ${hasPassed(result) ? 'passed' : 'FAILED'}; ${ms === 0 ? 'no outage' : `longest outage ${seconds} s (${probe})`}`,
    zh: `${zh}${name}（${result.host}）：${hasPassed(result) ? '通过' : '未通过'}；${ms === 0 ? '无中断' : `最长中断 ${seconds} 秒，${probe}`}`,
  }[language];
}
