import { defaultVersion, releases } from '../catalog/releases.ts';
import { type Problem, problem } from './problem.ts';

/** The last day of upstream's support for a version such as 1.34 or 1.34.4, if that day is over. */
function endedOn(version: string, now: Date): string | undefined {
  const minor = Number(/^v?1\.(\d+)(\.\d+)?$/.exec(version.trim())?.[1]);
  const last = releases.find((release) => release.minor === minor)?.endOfLife;
  return last !== undefined && last < now.toISOString().slice(0, 10) ? last : undefined;
}

/** The warning for a Kubernetes version that no longer gets security fixes. */
export function endOfLife(version: string, now: Date): Problem | undefined {
  const ended = endedOn(version, now);
  if (ended === undefined) return undefined;
  return problem('spec.end-of-life', { version, ended, ...(!endedOn(defaultVersion, now) && { supported: defaultVersion }) });
}
