// A skew is how far a host's clock is ahead of the operator's, in ms.

/** The skew that the hosts agree on. Of two middle values, the operator's clock chooses the nearer. */
export function medianSkew(skews: readonly number[]): number {
  const middle = skews.toSorted((a, b) => a - b).slice(Math.floor((skews.length - 1) / 2), Math.floor(skews.length / 2) + 1);
  return middle.toSorted((a, b) => Math.abs(a) - Math.abs(b))[0] ?? 0;
}

/** How far a running cluster's clocks may differ from their median. The measurement includes the delay of a busy host. */
export const toleratedSkewMs = 10_000;
