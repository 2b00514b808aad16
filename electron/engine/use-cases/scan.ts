import type { Problem } from '../../../shared/problems/problem.ts';
import type { Scan } from '../../../shared/cluster/scan/scan.ts';
import { withFleet } from '../hosts/fleet.ts';
import { reachableSpec } from '../operations/existing-cluster.ts';
import { scanCluster } from '../cluster/scan/scan-cluster.ts';
import { saveScan } from '../workspace/scan.ts';
import type { ClusterAccess } from './session.ts';

/**
 * Compares the nodes with the benchmark, and keeps the result for the report. It scans the nodes that the cluster has, even if
 * rows were added to the spec or deleted from it since. Changes nothing on them.
 */
export async function scanNodes(
  { workspace, spec: current, reach }: ClusterAccess,
  signal: AbortSignal,
): Promise<{ readonly scan: Scan; readonly unreachable: readonly Problem[] }> {
  const spec = await reachableSpec(workspace, current);
  return withFleet(spec, reach, signal, async (fleet) => {
    const scan = await scanCluster(spec, fleet, signal);
    if (scan.items.length > 0) await saveScan(workspace.dir, scan);
    return { scan, unreachable: fleet.unreachable };
  });
}
