import type { AdoptedRecord } from '../../../shared/adopt/stored.ts';
import { uniteOperations } from '../../../shared/cluster/operation-lists.ts';
import { problem, ProblemError } from '../../../shared/problems/problem.ts';
import { readReplicasOf } from '../cluster/replicas.ts';
import type { Node } from '../node/node.ts';
import type { RunRecorder } from '../operations/deployment.ts';
import type { RecordStore } from '../operations/record-store.ts';
import { readAdopted } from '../workspace/record.ts';
import type { Workspace } from '../workspace/workspace.ts';
import type { AdoptedConnection } from './discover.ts';

/** Records a run on an adopted cluster, with the hosts that it has discovered so far. */
export function recordAdopted(
  workspace: Workspace,
  { fleet, record: discovered }: AdoptedConnection,
  store: RecordStore<AdoptedRecord>,
): RunRecorder {
  // a restore and its undo are planned from the unfinished runs, so any change to these ends the run
  const refuseIfChanged = async (nodes: ReadonlyMap<string, Node>, signal: AbortSignal) => {
    const replicas = await readReplicasOf(workspace, discovered(), { nodes }, signal);
    const lists = [store.current, ...replicas].flatMap((one) => one?.operations ?? []);
    if (uniteOperations(lists) !== store.current?.operations) throw new ProblemError(problem('adopt.changed-meanwhile', {}));
  };
  return {
    leaseOwner: workspace.cluster.uid,
    admit: async (signal) => {
      await refuseIfChanged(fleet.nodes, signal);
      // a full disk must not prevent a renewal or a restore; a run counts as unfinished wherever it is listed
      await store.start(discovered(), signal);
    },
    afterReconnect: (node, signal) => refuseIfChanged(new Map([[node.host, node]]), signal),
    beforeStep: (step, signal) => store.beforeStep(step, signal),
    // resuming is not the only way out of a restore
    adviseAfterFailure: () => store.describeRestores(discovered()),
    // after a release nothing may be written
    commit: async () => ((await readAdopted(workspace)) ? store.succeed(discovered()) : []),
  };
}
