import type { Resource } from '../../../shared/plan/resources/resource.ts';
import type { ResourceDiff } from './context.ts';
import { kindOf } from './kind-of.ts';
import type { DiffInput } from './kind.ts';
import type { Probes } from './probes.ts';
import type { HostLayout } from '../../../shared/model/host-layout.ts';

/** Lists what must be read from a host (`Probes`: files, paths and so on) to diff these resources. */
export const collectProbes = (resources: readonly Resource[], layout: HostLayout): Probes[] =>
  resources.map((resource) => kindOf(resource).probes(resource, layout));

/** Compares a resource with what was observed. Pure. */
export function diffResource(resource: Resource, current: DiffInput): ResourceDiff {
  const differences = kindOf(resource).differences(resource, current);
  return { resource, state: differences.length === 0 ? 'satisfied' : 'unsatisfied', detail: differences };
}

/** Compares the resources of one host together, because a file that will change also affects the services that watch it. */
export function diffResources(resources: readonly Resource[], current: DiffInput): ResourceDiff[] {
  const diffs = resources.map((resource) => diffResource(resource, current));
  const changing = new Set(
    diffs.flatMap(({ resource, state }) => (state === 'unsatisfied' && 'path' in resource ? [resource.path] : [])),
  );
  return diffs.map((resourceDiff) => {
    const { resource } = resourceDiff;
    if (resourceDiff.state === 'unsatisfied') return resourceDiff;
    const watched = kindOf(resource).watches?.(resource) ?? [];
    const differences = watched
      .filter((path) => changing.has(path))
      .map((path) => ({ aspect: 'runs with', found: `the current ${path}`, wanted: 'the updated file' }));
    return differences.length === 0 ? resourceDiff : { resource, state: 'unsatisfied', detail: differences };
  });
}
