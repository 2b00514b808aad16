import { concurrently } from '../util/concurrently.ts';
import type { NodeRequest } from '../node/request.ts';
import type { Node } from '../node/node.ts';

/** The number of SSH channels: while the host decompresses and hashes one channel's payload, the other receives the next. */
const CHANNELS = 2;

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
  const batches = Array.from({ length: CHANNELS }, () => ({ bytes: 0, requests: new Array<NodeRequest<void>>() }));
  // count at least 1 byte: content that the host already has still costs a request
  const size = ({ payload }: NodeRequest<void>): number => Math.max(payload?.size ?? 0, 1);
  for (const request of requests.toSorted((a, b) => size(b) - size(a))) {
    const [batch] = batches.toSorted((a, b) => a.bytes - b.bytes);
    batch?.requests.push(request);
    if (batch) batch.bytes += size(request);
  }
  const used = batches.filter((batch) => batch.requests.length > 0);
  await concurrently(used, CHANNELS, (batch) => node.request(batch.requests, signal));
}
