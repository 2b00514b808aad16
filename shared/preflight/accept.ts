import type { Acceptance } from '../spec/draft/draft.ts';
import type { Finding } from './check.ts';

/**
 * An acceptance is the operator's waiver of a preflight blocker. Returns those for this bundle, by its manifest's digest: with
 * another bundle the operator must accept again.
 */
export const acceptedFor = (manifest: string, accepted: readonly Acceptance[]): readonly Acceptance[] =>
  accepted.filter((acceptance) => acceptance.manifest === manifest);

/** Whether an acceptance refers to a finding, even if the finding's params have changed since. */
const isAbout = (acceptance: Acceptance, { check, problem }: Finding): boolean =>
  acceptance.check === check && acceptance.code === problem.code && acceptance.host === problem.host;

/** Returns the acceptance that covers a finding, unless the finding cannot be accepted. */
export const findAcceptance = (finding: Finding, accepted: readonly Acceptance[]): Acceptance | undefined =>
  finding.acceptable ? accepted.find((acceptance) => isAbout(acceptance, finding)) : undefined;

/** The blockers that are not accepted. */
export const unacceptedBlockers = (findings: readonly Finding[], accepted: readonly Acceptance[]): readonly Finding[] =>
  findings.filter((finding) => finding.severity === 'blocker' && findAcceptance(finding, accepted) === undefined);
