import type { FaultName } from '../../plan/resources/fault.ts';
import { type Availability, type Outage, AvailabilityTracker } from './availability.ts';

// The measurements of a failover test, which injects faults into a cluster while it sends probe requests.

/** A probe request that was answered or timed out. Times are in ms since the epoch. */
export interface TimedSample {
  readonly sent: number;
  readonly done: number;
  readonly isOk: boolean;
}

/** What one probe measured during a fault. */
export interface ProbeResult extends Availability {
  /** The longest outage that is acceptable. */
  readonly budgetMs: number;
  /** The intervals in which failed requests were sent, whether or not others succeeded. */
  readonly errors: readonly Outage[];
}

/** What was measured during one injected fault. Times are in ms since the epoch. */
export interface FaultResult {
  readonly fault: FaultName;
  readonly host: string;
  /** The node that sent the requests. */
  readonly from: string;
  /** Whether a load balancer was between that node and the API servers. */
  readonly isBalanced: boolean;
  readonly injectedAt: number;
  /** When the fault was reverted. */
  readonly healedAt: number;
  /** When the health checks passed again; absent if they did not. */
  readonly recoveredAt?: number | undefined;
  readonly endedAt: number;
  /** The hosts that held the VIP towards the end of the fault; absent without a VIP. */
  readonly holders?: readonly string[] | undefined;
  readonly probes: readonly ProbeResult[];
}

/** Failed requests that are closer together than this belong to one span, in ms. */
const spanGapMs = 1000;

/** Computes a probe's result from the requests that completed between `from` and `to`. */
export function probeResult(
  { id, periodMs, budgetMs }: { readonly id: string; readonly periodMs: number; readonly budgetMs: number },
  samples: readonly TimedSample[],
  { from, to }: Outage,
): ProbeResult {
  const inInterval = samples.filter(({ done }) => done >= from && done <= to).toSorted((a, b) => a.done - b.done);
  const tally = new AvailabilityTracker(id, periodMs, samples.findLast(({ done, isOk }) => isOk && done < from)?.done ?? from);
  for (const { isOk, done } of inInterval) tally.add(isOk ? 'ok' : 'failed', done);
  const errors: Outage[] = [];
  for (const { sent } of inInterval.filter(({ isOk }) => !isOk).toSorted((a, b) => a.sent - b.sent)) {
    const spanStart = sent - (errors.at(-1)?.to ?? -Infinity) <= spanGapMs ? errors.pop()?.from : undefined;
    errors.push({ from: spanStart ?? sent, to: sent + periodMs });
  }
  return { ...tally.result(to), budgetMs, errors };
}
