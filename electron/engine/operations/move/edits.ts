import type { ClusterRecord } from '../../../../shared/cluster/record.ts';
import type { Site } from '../../../../shared/cluster/site.ts';
import { editedFiles } from '../../../../shared/health/drift.ts';
import { listTrackedResources } from '../../../../shared/health/tracked.ts';
import { listEditedInPlace } from '../../../../shared/operations/move/node-files.ts';
import type { NodeFiles } from '../../../../shared/operations/planner/keep-edits.ts';
import { type Problem, problem } from '../../../../shared/problems/problem.ts';
import { parseTrackedFiles, trackedFileRequests } from '../../cluster/examine/tracked-files.ts';
import type { Fleet } from '../../hosts/fleet.ts';
import { concurrently } from '../../util/concurrently.ts';
import { type ComparedPlan, pendingChanges } from '../health.ts';

/** Reads the files and the baseline of each reachable node. Unlike the health check, this needs no running cluster. */
export async function readTrackedFiles(
  site: Site,
  fleet: Fleet,
  record: ClusterRecord,
  signal: AbortSignal,
): Promise<NodeFiles[]> {
  const found = await concurrently(site.nodes, 64, async (node) => {
    const tracked = listTrackedResources(record, node);
    const answers = await fleet.nodes.get(node.name)?.request(trackedFileRequests(tracked.files), signal);
    return answers ? [{ node, tracked, inspection: parseTrackedFiles(tracked.files, answers) }] : [];
  });
  return found.flat();
}

/** The manual edits in files that the plan writes from their templates. */
export function findOverwrittenEdits(compared: ComparedPlan, examined: readonly NodeFiles[]): Problem[] {
  const { changesOn } = pendingChanges(compared);
  return examined.flatMap((one) => {
    const { name: host } = one.node;
    const kept = listEditedInPlace(compared.site.spec, one.node);
    return editedFiles(one)
      .filter(
        ({ path }) => !kept.includes(path) && changesOn(host).some((change) => change.kind === 'file' && change.path === path),
      )
      .map(({ path }) => problem('drift.edit-overwritten', { path }, { host }));
  });
}
