import type { Finding } from '../../../shared/preflight/check.ts';
import type { Acceptance } from '../../../shared/spec/draft/draft.ts';
import { type EffectiveSeverity, effectiveSeverity } from './group-findings.ts';
import { checks } from '../../../shared/preflight/all.ts';
import { signatureCheck } from '../../../shared/preflight/signature.ts';
import type { Language } from '../../../shared/model/language.ts';

/** The result of one check, or of all checks on one host. */
export interface CheckSummary {
  /** The check's id, or the host. */
  readonly name: string;
  readonly result: 'passed' | 'not-applicable' | EffectiveSeverity;
  /** The hosts on which a check found something, or the checks that found something on a host. */
  readonly subjects: readonly string[];
}

const bySeverity: readonly CheckSummary['result'][] = ['blocker', 'warning', 'accepted'];

/** Ranks a result: highest for a blocker, lowest for a pass. */
export const resultUrgency = (result: CheckSummary['result']): number => bySeverity.toReversed().indexOf(result);

/** Summarises findings per check and per host. */
export function summariseChecks(
  findings: readonly Finding[],
  accepted: readonly Acceptance[],
  {
    checks,
    hosts,
    inapplicable = [],
  }: Readonly<Record<'checks' | 'hosts', readonly string[]>> & { readonly inapplicable?: readonly string[] },
): { readonly checks: readonly CheckSummary[]; readonly hosts: readonly CheckSummary[] } {
  const summarise = (
    name: string,
    matching: readonly Finding[],
    getSubject: (finding: Finding) => string | undefined,
  ): CheckSummary => {
    const severities = matching.map((one) => effectiveSeverity(one, accepted));
    return {
      name,
      result: bySeverity.find((severity) => severities.some((one) => one === severity)) ?? 'passed',
      subjects: [...new Set(matching.flatMap((one) => getSubject(one) ?? []))],
    };
  };
  return {
    checks: checks.map((id) => {
      const matching = findings.filter(({ check }) => check === id);
      return matching.length === 0 && inapplicable.includes(id)
        ? { name: id, result: 'not-applicable', subjects: [] }
        : summarise(id, matching, ({ problem }) => problem.host);
    }),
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
export const listedChecks = [signatureCheck, ...checks];

export const checkLabel = (check: string, language: Language): string =>
  listedChecks.find(({ id }) => id === check)?.name[language] ?? check;
