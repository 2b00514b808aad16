import type { Resource } from '../../../shared/plan/resources/resource.ts';
import type { Judgement } from './context.ts';
import { kindOf } from './kind-of.ts';
import type { Known } from './kind.ts';
import type { Wants } from './seen.ts';

/** What must be observed to compare a resource. */
export const wantsOf = (resource: Resource): Wants => kindOf(resource).wants(resource);

/** Compares a resource with what was observed. Pure. */
export function judge(resource: Resource, known: Known): Judgement {
  const detail = kindOf(resource).differences(resource, known);
  return { resource, state: detail.length === 0 ? 'satisfied' : 'unsatisfied', detail };
}

/** Compares the resources of one host together, because a file that will change also affects the services that watch it. */
export function judgeAll(resources: readonly Resource[], known: Known): Judgement[] {
  const judgements = resources.map((resource) => judge(resource, known));
  const changing = new Set(
    judgements.flatMap(({ resource, state }) => (state === 'unsatisfied' && 'path' in resource ? [resource.path] : [])),
  );
  return judgements.map((judgement) => {
    const { resource } = judgement;
    if (judgement.state === 'unsatisfied') return judgement;
    const watched = kindOf(resource).watches?.(resource) ?? [];
    const detail = watched
      .filter((path) => changing.has(path))
      .map((path) => ({ aspect: 'runs with', found: `the present ${path}`, wanted: 'the new one' }));
    return detail.length === 0 ? judgement : { resource, state: 'unsatisfied', detail };
  });
}
