import { type Finding, refusal } from '../../../shared/preflight/check.ts';
import { conflictsOf } from '../../../shared/cluster/ownership.ts';
import { problem } from '../../../shared/problems/problem.ts';
import type { Site } from '../../../shared/cluster/site.ts';
import { objectsIn } from '../../../shared/model/text/kubernetes-yaml.ts';
import type { Fleet } from '../hosts/fleet.ts';
import type { ResourceDiff } from '../resources/context.ts';
import { askExisting } from '../resources/existing-objects.ts';
import { evidenceOf } from '../ssh/evidence.ts';

/**
 * Finds ownership conflicts in the manifests that a plan would apply, before anything is changed. If the cluster has no API yet,
 * or its only master is being repaired, it is checked when each manifest is applied instead.
 */
export async function objectConflicts(
  { scope, first }: Pick<Site, 'scope' | 'first'>,
  diffs: readonly ResourceDiff[],
  { nodes }: Pick<Fleet, 'nodes'>,
  signal: AbortSignal,
): Promise<Finding[]> {
  const wanted = diffs.flatMap(({ resource, state }) =>
    resource.kind === 'manifest' && state === 'unsatisfied' ? objectsIn(resource.content) : [],
  );
  const master = scope.kind === 'follow' && !scope.ailing.has(first.name) ? nodes.get(first.name) : undefined;
  const existing = master ? await askExisting(master, wanted, signal) : { objects: [], classes: [] };
  const problems =
    'failed' in existing
      ? [problem('manifest.unchecked', {}, { host: first.name, evidence: evidenceOf(existing.failed.errors, 10) })]
      : conflictsOf(wanted, existing);
  return problems.map((found) => ({ check: 'ownership', ...refusal(found) }));
}
