import type { Node } from '../node/node.ts';
import type { Practice } from './practice.fixture.ts';
import { queryClusterStatus } from '../cluster/status.ts';

/**
 * Queries the cluster's status and counts the traffic to the last worker: round trips, requests, and JSON bytes in both
 * directions.
 */
export async function measureStatusTraffic(practice: Practice) {
  const { spec, workspace } = practice;
  const fleet = await practice.connect();
  const work = { trips: 0, requests: 0, bytes: 0 };
  const withCounting = (node: Node): Node => ({
    ...node,
    request: async (asks, signal) => {
      const answers = await node.request(asks, signal);
      work.trips++;
      work.requests += asks.length;
      work.bytes += JSON.stringify([asks, answers]).length;
      return answers;
    },
  });
  const last = spec.nodes.at(-1)?.name;
  const nodes = new Map([...fleet.nodes].map(([name, node]) => [name, name === last ? withCounting(node) : node]));
  const { health } = await queryClusterStatus(workspace, spec, { ...fleet, nodes }, new AbortController().signal).finally(
    fleet.close,
  );
  return { verdict: health?.verdict, ...work };
}
