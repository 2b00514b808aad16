import type { Plan, StepId } from '../../../../shared/plan/plan.ts';
import type { Site } from '../../../../shared/cluster/site.ts';
import type { ResourceDiff } from '../../resources/context.ts';
import { kindOf } from '../../resources/kind-of.ts';

/** A plan whose resources were compared with the hosts. */
interface DiffedPlan {
  readonly plan: Plan;
  readonly diffs: ReadonlyMap<StepId, readonly ResourceDiff[]>;
  readonly site: Site;
}

/** The digests of the blobs that are missing on each host, in the order in which the plan needs them; masters first. */
export function listMissingBlobs({ plan, diffs, site }: DiffedPlan): Map<string, readonly string[]> {
  const missing = new Map([...site.masters, ...site.workers].map(({ name }) => [name, new Set<string>()]));
  for (const step of plan.steps)
    for (const resourceDiff of diffs.get(step.id) ?? [])
      for (const digest of listRequiredBlobs(resourceDiff)) missing.get(step.host)?.add(digest);
  return new Map([...missing].flatMap(([host, digests]) => (digests.size > 0 ? [[host, [...digests]] as const] : [])));
}

const listRequiredBlobs = ({ resource, state, detail }: ResourceDiff): readonly string[] =>
  state === 'satisfied' ? [] : (kindOf(resource).blobs?.(resource, detail) ?? []);
