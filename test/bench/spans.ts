import type { RunEvent } from '../../shared/operations/run/event.ts';

/** A piece of work with its start and end, in seconds. */
export interface Span {
  readonly what: string;
  readonly from: number;
  readonly to: number;
}

/** The steps of a run in the order of their start, with a span for the time before the first. `from`: ms since the epoch. */
export function buildSpans(events: readonly RunEvent[], from: number): Span[] {
  const started = new Map<string, number>();
  const spans: Span[] = [];
  for (const event of events) {
    const at = (event.at - from) / 1000;
    if (event.type === 'run-started') spans.push({ what: 'reach, survey, check, plan, compare', from: 0, to: at });
    if (event.type === 'step-started') started.set(event.step, at);
    if (event.type === 'step-finished') spans.push({ what: event.step, from: started.get(event.step) ?? at, to: at });
  }
  return spans.sort((a, b) => a.from - b.from || a.to - b.to);
}

/** By how many seconds a step may overlap its predecessor. */
const overlapSeconds = 0.05;

/** The chain of steps to the first span whose name begins with `last`. A span's predecessor is the last one to end before it starts. */
export function findLongestChain(spans: readonly Span[], last: string): Span[] {
  const chain: Span[] = [];
  let at = spans.find((span) => span.what.startsWith(last));
  while (at !== undefined) {
    chain.unshift(at);
    const { from } = at;
    const before = spans.filter((span) => !chain.includes(span) && span.to <= from + overlapSeconds && span.from < from);
    at = before.sort((a, b) => b.to - a.to)[0];
  }
  return chain;
}
