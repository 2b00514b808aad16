import { concurrently } from '../util/concurrently.ts';
import type { NodeRequest } from '../node/request.ts';
import type { Node } from '../node/node.ts';

/** The number of SSH channels: while the host decompresses and hashes one channel's payload, the other receives the next. */
const LANES = 2;

/**
 * Sends payloads to a host over several channels at once, with about the same amount in each; over one channel if the host allows
 * no more.
 * @throws {ProblemError} as `Node.request`, for all channels
 */
export async function uploadInParallel(
  node: Pick<Node, 'request'>,
  requests: readonly NodeRequest<void>[],
  signal: AbortSignal,
): Promise<void> {
  const lanes = Array.from({ length: LANES }, () => ({ bytes: 0, requests: new Array<NodeRequest<void>>() }));
  // a payload that the host has already still costs a request
  const size = ({ payload }: NodeRequest<void>): number => Math.max(payload?.size ?? 0, 1);
  for (const request of requests.toSorted((a, b) => size(b) - size(a))) {
    const [lane] = lanes.toSorted((a, b) => a.bytes - b.bytes);
    lane?.requests.push(request);
    if (lane) lane.bytes += size(request);
  }
  const used = lanes.filter((lane) => lane.requests.length > 0);
  await concurrently(used, LANES, (lane) => node.request(lane.requests, signal));
}
