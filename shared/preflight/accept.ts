import type { Acceptance } from '../spec/draft/draft.ts';
import type { Finding } from './check.ts';

/** An accepted finding. It is bound to a bundle by its manifest's digest: with another bundle the question is asked again. */
export const acceptedFor = (manifest: string, accepted: readonly Acceptance[]): readonly Acceptance[] =>
  accepted.filter((acceptance) => acceptance.manifest === manifest);

/** The finding that an acceptance is about, even if its details have changed since. */
const isAbout = (acceptance: Acceptance, { check, problem }: Finding): boolean =>
  acceptance.check === check && acceptance.code === problem.code && acceptance.host === problem.host;

/** Creates the acceptance of a finding, if it can be accepted. */
export const acceptanceOf = (finding: Finding, accepted: readonly Acceptance[]): Acceptance | undefined =>
  finding.acceptable ? accepted.find((acceptance) => isAbout(acceptance, finding)) : undefined;

/** The blockers that are not accepted. */
export const unacceptedBlockers = (findings: readonly Finding[], accepted: readonly Acceptance[]): readonly Finding[] =>
  findings.filter((finding) => finding.severity === 'blocker' && acceptanceOf(finding, accepted) === undefined);
