import { acceptanceOf } from '../../../shared/preflight/accept.ts';
import type { Finding } from '../../../shared/preflight/check.ts';
import type { Acceptance } from '../../../shared/spec/draft/draft.ts';
import type { Problem } from '../../../shared/problems/problem.ts';
import { same, type Some } from '../../components/same.ts';

export type Grouping = 'severity' | 'host' | 'check';
export type Weight = 'blocker' | 'warning' | 'accepted';

/** The present severity of a finding. */
export const weightOf = (finding: Finding, accepted: readonly Acceptance[]): Weight =>
  acceptanceOf(finding, accepted) === undefined ? finding.severity : 'accepted';

/** The same finding on several hosts, shown as one card. */
export type Alike = Some<Finding>;

/** Groups findings with the same text, severity and acceptance, in the order in which they first occur. */
export const alike = (findings: readonly Finding[], accepted: readonly Acceptance[]): Alike[] =>
  same(findings, (finding) => {
    const { check, severity, acceptable, problem } = finding;
    const taken = acceptanceOf(finding, accepted);
    return [check, severity, acceptable, problem.code, problem.params, problem.host === undefined, taken?.by, taken?.reason];
  });

/** The combined problem; different output of hosts is shown separately. */
export function saidOf([first, ...others]: Alike): Problem {
  const { evidence = [] } = first.problem;
  const agree = others.every(({ problem }) => (problem.evidence ?? []).join('\n') === evidence.join('\n'));
  if (agree) return first.problem;
  const lines = [first, ...others].flatMap(({ problem: { host = '', evidence: said = [] } }) =>
    said.map((line) => `${host}: ${line}`),
  );
  return { ...first.problem, evidence: lines };
}

export interface Group {
  /** A severity, a host (empty for the whole site), or a check's id. */
  readonly name: string;
  readonly cards: readonly Alike[];
}

const weights: readonly Weight[] = ['blocker', 'warning', 'accepted'];

/**
 * Groups findings by severity, by host in the order of the nodes, or by check. Within each group the most severe come first, and
 * the same finding on several hosts is one card. There are no empty groups.
 */
export function groupFindings(
  findings: readonly Finding[],
  by: Grouping,
  accepted: readonly Acceptance[],
  hosts: readonly string[],
): Group[] {
  const weight = (finding: Finding) => weights.indexOf(weightOf(finding, accepted));
  const nameOf = (finding: Finding): string =>
    by === 'severity' ? weightOf(finding, accepted) : by === 'host' ? (finding.problem.host ?? '') : finding.check;
  const seen = [...new Set(findings.map(nameOf))];
  const known = by === 'severity' ? weights : by === 'host' ? ['', ...hosts] : [];
  return [...new Set([...known, ...seen])]
    .map((name) => ({
      name,
      cards: alike(
        findings.filter((finding) => nameOf(finding) === name).sort((a, b) => weight(a) - weight(b)),
        accepted,
      ),
    }))
    .filter(({ cards }) => cards.length > 0);
}
