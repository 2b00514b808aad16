import { defaultVersion, releases } from '../catalog/releases.ts';
import { type Problem, problem } from './problem.ts';

/** The end-of-life date of a version such as 1.34 or 1.34.4, if that date has passed. */
function findPastEndOfLife(version: string, now: Date): string | undefined {
  const minor = Number(/^v?1\.(\d+)(\.\d+)?$/.exec(version.trim())?.[1]);
  const endDate = releases.find((release) => release.minor === minor)?.endOfLife;
  return endDate !== undefined && endDate < now.toISOString().slice(0, 10) ? endDate : undefined;
}

/** The warning for a Kubernetes version that no longer gets security fixes. */
export function checkEndOfLife(version: string, now: Date): Problem | undefined {
  const ended = findPastEndOfLife(version, now);
  if (ended === undefined) return undefined;
  return problem('spec.end-of-life', {
    version,
    ended,
    ...(!findPastEndOfLife(defaultVersion, now) && { supported: defaultVersion }),
  });
}
