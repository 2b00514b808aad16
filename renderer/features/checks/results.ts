import type { Finding } from '../../../shared/preflight/check.ts';
import type { Acceptance } from '../../../shared/spec/draft/draft.ts';
import { type Weight, weightOf } from './group-findings.ts';

/** What came of a check, or of all checks on a host. */
export interface Result {
  /** The check's id, or the host. */
  readonly name: string;
  readonly result: 'passed' | Weight;
  /** The hosts on which a check found something, or the checks that found something on a host. */
  readonly about: readonly string[];
}

const grave: readonly Result['result'][] = ['blocker', 'warning', 'accepted'];

/** Highest for a blocker, lowest for what has passed. */
export const urgencyOf = (result: Result['result']): number => grave.toReversed().indexOf(result);

/** The results of checks, by check and by host. */
export function resultsOf(
  findings: readonly Finding[],
  accepted: readonly Acceptance[],
  { checks, hosts }: { readonly checks: readonly string[]; readonly hosts: readonly string[] },
): { readonly checks: readonly Result[]; readonly hosts: readonly Result[] } {
  const resultOf = (name: string, found: readonly Finding[], about: (one: Finding) => string | undefined): Result => {
    const weights = found.map((one) => weightOf(one, accepted));
    return {
      name,
      result: grave.find((weight) => weights.some((one) => one === weight)) ?? 'passed',
      about: [...new Set(found.flatMap((one) => about(one) ?? []))],
    };
  };
  return {
    checks: checks.map((id) =>
      resultOf(
        id,
        findings.filter(({ check }) => check === id),
        ({ problem }) => problem.host,
      ),
    ),
    hosts: hosts.map((host) =>
      resultOf(
        host,
        findings.filter(({ problem }) => problem.host === host),
        ({ check }) => check,
      ),
    ),
  };
}
