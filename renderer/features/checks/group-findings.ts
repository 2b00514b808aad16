import { findAcceptance } from '../../../shared/preflight/accept.ts';
import type { Finding } from '../../../shared/preflight/check.ts';
import type { Acceptance } from '../../../shared/spec/draft/draft.ts';
import type { Problem } from '../../../shared/problems/problem.ts';
import { groupByKey, type NonEmptyGroup } from '../../components/group-by-key.ts';

export type Grouping = 'severity' | 'host' | 'check';
export type EffectiveSeverity = 'blocker' | 'warning' | 'accepted';

/** Returns a finding's severity, or `accepted` if it has been accepted. */
export const effectiveSeverity = (finding: Finding, accepted: readonly Acceptance[]): EffectiveSeverity =>
  findAcceptance(finding, accepted) === undefined ? finding.severity : 'accepted';

/** The same finding on several hosts, shown as one card. */
export type IdenticalFindings = NonEmptyGroup<Finding>;

/** Groups findings with the same text, severity and acceptance, in the order in which they first occur. */
export const groupIdenticalFindings = (findings: readonly Finding[], accepted: readonly Acceptance[]): IdenticalFindings[] =>
  groupByKey(findings, (finding) => {
    const { check, severity, acceptable, problem } = finding;
    const acceptance = findAcceptance(finding, accepted);
    return [
      check,
      severity,
      acceptable,
      problem.code,
      problem.params,
      problem.host === undefined,
      acceptance?.by,
      acceptance?.reason,
    ];
  });

/** Merges a group into one problem. Output that differs between hosts is prefixed with the host's name. */
export function mergeFindingProblems([first, ...others]: IdenticalFindings): Problem {
  const { evidence = [] } = first.problem;
  const isSameOutput = others.every(({ problem }) => (problem.evidence ?? []).join('\n') === evidence.join('\n'));
  if (isSameOutput) return first.problem;
  const lines = [first, ...others].flatMap(({ problem: { host = '', evidence: output = [] } }) =>
    output.map((line) => `${host}: ${line}`),
  );
  return { ...first.problem, evidence: lines };
}

export interface FindingGroup {
  /** A severity, a host (empty for a cluster-wide finding), or a check's id. */
  readonly name: string;
  readonly cards: readonly IdenticalFindings[];
}

const severities: readonly EffectiveSeverity[] = ['blocker', 'warning', 'accepted'];

/**
 * Groups findings by severity, by host in the order of the nodes, or by check. Within each group the most severe come first, and
 * the same finding on several hosts is one card. There are no empty groups.
 */
export function groupFindings(
  findings: readonly Finding[],
  by: Grouping,
  accepted: readonly Acceptance[],
  hosts: readonly string[],
): FindingGroup[] {
  const rank = (finding: Finding) => severities.indexOf(effectiveSeverity(finding, accepted));
  const groupName = (finding: Finding): string =>
    by === 'severity' ? effectiveSeverity(finding, accepted) : by === 'host' ? (finding.problem.host ?? '') : finding.check;
  const foundNames = [...new Set(findings.map(groupName))];
  const orderedNames = by === 'severity' ? severities : by === 'host' ? ['', ...hosts] : [];
  return [...new Set([...orderedNames, ...foundNames])]
    .map((name) => ({
      name,
      cards: groupIdenticalFindings(
        findings.filter((finding) => groupName(finding) === name).sort((a, b) => rank(a) - rank(b)),
        accepted,
      ),
    }))
    .filter(({ cards }) => cards.length > 0);
}
