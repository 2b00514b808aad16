import type { Finding } from '../../../shared/preflight/check.ts';
import type { Acceptance } from '../../../shared/spec/draft/draft.ts';
import { type Weight, weightOf } from './group-findings.ts';
import { checks } from '../../../shared/preflight/all.ts';
import { signatureCheck } from '../../../shared/preflight/signature.ts';
import type { Language } from '../../../shared/model/language.ts';

/** The result of one check, or of all checks on one host. */
export interface Result {
  /** The check's id, or the host. */
  readonly name: string;
  readonly result: 'passed' | Weight;
  /** The hosts on which a check found something, or the checks that found something on a host. */
  readonly about: readonly string[];
}

const bySeverity: readonly Result['result'][] = ['blocker', 'warning', 'accepted'];

/** Ranks a result: highest for a blocker, lowest for a pass. */
export const urgencyOf = (result: Result['result']): number => bySeverity.toReversed().indexOf(result);

/** Summarises findings per check and per host. */
export function resultsOf(
  findings: readonly Finding[],
  accepted: readonly Acceptance[],
  { checks, hosts }: { readonly checks: readonly string[]; readonly hosts: readonly string[] },
): { readonly checks: readonly Result[]; readonly hosts: readonly Result[] } {
  const summarise = (
    name: string,
    matching: readonly Finding[],
    getSubject: (finding: Finding) => string | undefined,
  ): Result => {
    const severities = matching.map((one) => weightOf(one, accepted));
    return {
      name,
      result: bySeverity.find((severity) => severities.some((one) => one === severity)) ?? 'passed',
      about: [...new Set(matching.flatMap((one) => getSubject(one) ?? []))],
    };
  };
  return {
    checks: checks.map((id) =>
      summarise(
        id,
        findings.filter(({ check }) => check === id),
        ({ problem }) => problem.host,
      ),
    ),
    hosts: hosts.map((host) =>
      summarise(
        host,
        findings.filter(({ problem }) => problem.host === host),
        ({ check }) => check,
      ),
    ),
  };
}

/** All checks that the page lists: the engine's signature check, and those that run in the UI. */
export const namedChecks = [signatureCheck, ...checks];

export const nameOfCheck = (check: string, language: Language): string =>
  namedChecks.find(({ id }) => id === check)?.name[language] ?? check;
