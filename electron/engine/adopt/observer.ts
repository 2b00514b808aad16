import { type AdoptedRecord, adoptedRecord } from '../../../shared/adopt/stored.ts';
import { mayRetry, type Problem } from '../../../shared/problems/problem.ts';
import type { HostConnections } from '../cluster/observer.ts';
import type { ClusterObserver } from '../cluster/watch.ts';
import type { ConnectionContext } from '../hosts/connection-context.ts';
import { readAdopted } from '../workspace/record.ts';
import { maskError, maskProblem } from '../workspace/journal/mask.ts';
import type { Workspace } from '../workspace/workspace.ts';
import { type AdoptedConnection, connectAdopted } from './discover.ts';
import { examineAdopted, requireRecord } from './examine.ts';

/** All that a connection depends on. */
const serialise = (record: AdoptedRecord | undefined): string =>
  JSON.stringify(record && adoptedRecord.parse({ ...record, operations: undefined }));

/** Polls an adopted cluster over the same connections. */
export function createAdoptedObserver(
  workspace: Workspace,
  { connectOptions, maskSecrets }: ConnectionContext,
  isBusy: () => boolean,
): ClusterObserver & HostConnections {
  let connection: AdoptedConnection | undefined;
  const state = { startsAnew: false };
  /** The hosts that are not tried with every poll: each attempt may take the whole time limit. */
  const failures = new Map<string, readonly Problem[]>();
  const poll = async (signal: AbortSignal) => {
    const stored = await requireRecord(workspace);
    // the login was changed, or a run has found more hosts
    if (state.startsAnew || (serialise(stored) !== serialise(connection?.record()) && !isBusy())) {
      state.startsAnew = false;
      await connection?.fleet.close();
      failures.clear();
      connection = undefined;
    }
    connection ??= connectAdopted(stored, connectOptions, failures);
    const before = serialise(connection.record());
    // a run, a new login or a release may have replaced the record meanwhile
    const maySave = async () => !isBusy() && serialise(await readAdopted(workspace)) === before;
    const { cluster, status } = await examineAdopted(workspace, connection, signal, maySave);
    for (const { entry, problems } of cluster.unreachable) failures.set(entry.name, problems);
    return { ...status, problems: status.problems.map((one) => maskProblem(one, maskSecrets)) };
  };
  return {
    poll: (signal) =>
      poll(signal).catch((error: unknown) => {
        throw maskError(error, maskSecrets);
      }),
    retryHosts: (hosts) => {
      for (const [name, problems] of failures) {
        if (!problems.some(({ host = '' }) => hosts.includes(host))) continue;
        failures.delete(name);
        // a connection never offers a refused credential again
        state.startsAnew ||= !problems.every(mayRetry);
      }
    },
    isBusy,
    connectionTo: (host) => connection?.fleet.nodes.get(host),
    close: async () => connection?.fleet.close(),
  };
}
