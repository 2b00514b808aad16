import { type Finding, refusal } from '../../../shared/preflight/check.ts';
import { findOwnershipConflicts } from '../../../shared/cluster/ownership.ts';
import { problem } from '../../../shared/problems/problem.ts';
import type { Site } from '../../../shared/cluster/site.ts';
import { parseKubernetesObjects } from '../../../shared/model/text/kubernetes-yaml.ts';
import type { Fleet } from '../hosts/fleet.ts';
import type { ResourceDiff } from '../resources/context.ts';
import { queryExistingObjects } from '../resources/existing-objects.ts';
import { extractEvidence } from '../ssh/evidence.ts';

/**
 * Finds ownership conflicts between existing Kubernetes objects and the manifests that a plan would apply, before anything is
 * changed. If the cluster has no API yet, or its only master is being repaired, each manifest is checked when it is applied.
 */
export async function findObjectConflicts(
  { scope, first }: Pick<Site, 'scope' | 'first'>,
  diffs: readonly ResourceDiff[],
  { nodes }: Pick<Fleet, 'nodes'>,
  signal: AbortSignal,
): Promise<Finding[]> {
  const desired = diffs.flatMap(({ resource, state }) =>
    resource.kind === 'manifest' && state === 'unsatisfied' ? parseKubernetesObjects(resource.content) : [],
  );
  // the scope `reconcile` is a change to an existing cluster
  const master = scope.kind === 'reconcile' && !scope.brokenMasters.has(first.name) ? nodes.get(first.name) : undefined;
  const existing = master ? await queryExistingObjects(master, desired, signal) : { objects: [], classes: [] };
  const problems =
    'failed' in existing
      ? [problem('manifest.unchecked', {}, { host: first.name, evidence: extractEvidence(existing.failed.errors, 10) })]
      : findOwnershipConflicts(desired, existing);
  return problems.map((found) => ({ check: 'ownership', ...refusal(found) }));
}
