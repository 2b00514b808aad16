import type { Site, SurveyedSite } from '../cluster/site.ts';
import { checks, hostChecks } from './all.ts';
import type { Check, Finding } from './check.ts';

/** Runs every check for a site; blockers come first. */
export const runChecks = (site: Site): readonly Finding[] => asked(checks, site);

/** Runs the checks that need no bundle; blockers come first. */
export const runHostChecks = (site: SurveyedSite): readonly Finding[] => asked(hostChecks, site);

const asked = <Known extends SurveyedSite>(of: readonly Check<Known>[], site: Known): readonly Finding[] =>
  of
    .flatMap((check) => check.run(site).map((finding) => ({ check: check.id, ...finding })))
    .sort((a, b) => Number(b.severity === 'blocker') - Number(a.severity === 'blocker'));
