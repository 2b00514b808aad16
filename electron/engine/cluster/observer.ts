import { type Problem, ProblemError } from '../../../shared/problems/problem.ts';
import { concurrently } from '../util/concurrently.ts';
import { handshakesFor, type ConnectOptions, reaching } from '../hosts/fleet.ts';
import type { Node } from '../node/node.ts';
import { presentSpec } from '../workspace/present-spec.ts';
import { specIn } from '../workspace/spec-text.ts';
import type { Workspace } from '../workspace/workspace.ts';
import { statusOf } from './status.ts';
import type { ClusterObserver } from './watch.ts';
import { withEndpointHosts } from '../../../shared/spec/endpoint-hosts.ts';

/**
 * Looks at the hosts of the latest deployment, whichever these are at the time. A host is connected to when it is first looked at,
 * and stays connected.
 * @throws {ProblemError} `workspace.broken` before the first deployment
 */
export async function clusterObserver(
  workspace: Workspace,
  reach: ConnectOptions,
  isBusy: () => boolean,
): Promise<ClusterObserver> {
  const { open, reconnect, close } = reaching(specIn(await presentSpec(workspace)), reach);
  const nodes = new Map<string, Node>();
  let unreachable: readonly Problem[] = [];
  /** Where each row's host was when it was first tried. */
  const addresses = new Map<string, string>();
  const forget = (hosts: readonly string[]): void => {
    for (const host of hosts) nodes.delete(host);
    unreachable = unreachable.filter(({ host = '' }) => !hosts.includes(host));
  };
  return {
    look: async (signal) => {
      const spec = specIn(await presentSpec(workspace));
      // a node that was removed or replaced must not be judged by its former host
      const hosts = withEndpointHosts(spec).nodes;
      const now = new Map(hosts.map(({ name, address, port }) => [name, `${address} ${port}`]));
      forget([...addresses].filter(([name, address]) => now.get(name) !== address).map(([name]) => name));
      for (const [name, address] of now) addresses.set(name, address);
      const known = new Set([...nodes.keys(), ...unreachable.map(({ host }) => host)]);
      const rows = hosts.filter(({ name }) => !known.has(name));
      try {
        await concurrently(rows, handshakesFor(spec), async (row) => void nodes.set(row.name, await open(row, signal)));
      } catch (error) {
        if (!(error instanceof ProblemError)) throw error;
        unreachable = [...unreachable, ...error.problems];
      }
      return statusOf(workspace, spec, { nodes, unreachable, reconnect, close }, signal);
    },
    tryAgain: forget,
    isBusy,
    close,
  };
}
