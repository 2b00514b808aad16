import type { Site, SurveyedSite } from '../cluster/site.ts';
import { checks, hostChecks } from './all.ts';
import type { Check, Finding } from './check.ts';

/** Runs every preflight check on a site (the spec, the hosts' facts and the bundle); blockers come first. */
export const runChecks = (site: Site): readonly Finding[] => collectFindings(checks, site);

/** Runs the checks that need no bundle; blockers come first. */
export const runHostChecks = (site: SurveyedSite): readonly Finding[] => collectFindings(hostChecks, site);

const collectFindings = <SiteType extends SurveyedSite>(
  selected: readonly Check<SiteType>[],
  site: SiteType,
): readonly Finding[] =>
  selected
    .flatMap((check) => check.run(site).map((finding) => ({ check: check.id, ...finding })))
    .sort((a, b) => Number(b.severity === 'blocker') - Number(a.severity === 'blocker'));
