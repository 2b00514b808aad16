import { problem } from '../problems/problem.ts';
import { advice, type Diagnosis, unknown } from './diagnosis.ts';
import type { ProbeName, SkipReason } from './problems/paths.ts';

/** A probe that could not run. */
export interface NotProbed {
  readonly probe: ProbeName;
  readonly reason: SkipReason;
  /** Absent for a probe of the whole cluster. */
  readonly host?: string;
  readonly evidence?: readonly string[];
}

/** One finding for each probe and reason. A lasting reason is only advice, because a site may be unable to change it. */
export function notProbedFindings(skipped: readonly NotProbed[]): Diagnosis[] {
  const groups = new Map<string, NotProbed[]>();
  for (const one of skipped) groups.set(`${one.probe} ${one.reason}`, [...(groups.get(`${one.probe} ${one.reason}`) ?? []), one]);
  return [...groups.values()].flatMap(([first, ...rest]) => {
    if (first === undefined) return [];
    const { probe, reason, evidence } = first;
    const hosts = [...new Set([first, ...rest].flatMap(({ host }) => host ?? []))];
    const found = problem('health.not-probed', { probe, reason, hosts }, { evidence });
    return [reason === 'failed' ? unknown('works', found, { mayBeTransient: true }) : advice('upkeep', found)];
  });
}
