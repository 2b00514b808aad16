import { concurrently } from '../util/concurrently.ts';
import type { Ask } from '../node/ask.ts';
import type { Node } from '../node/node.ts';

/** While the host decompresses and hashes the payload of one channel, the other one receives the next. */
const LANES = 2;

/**
 * Sends payloads to a host over several channels at once, with about the same amount in each; over one channel if the host allows
 * no more.
 * @throws {ProblemError} as `Node.ask`, for all channels
 */
export async function askInLanes(node: Pick<Node, 'ask'>, asks: readonly Ask<void>[], signal: AbortSignal): Promise<void> {
  const lanes = Array.from({ length: LANES }, () => ({ bytes: 0, asks: new Array<Ask<void>>() }));
  // a payload that the host has already still costs a request
  const size = ({ payload }: Ask<void>): number => Math.max(payload?.size ?? 0, 1);
  for (const ask of asks.toSorted((a, b) => size(b) - size(a))) {
    const [lane] = lanes.toSorted((a, b) => a.bytes - b.bytes);
    lane?.asks.push(ask);
    if (lane) lane.bytes += size(ask);
  }
  const used = lanes.filter((lane) => lane.asks.length > 0);
  await concurrently(used, LANES, (lane) => node.ask(lane.asks, signal));
}
