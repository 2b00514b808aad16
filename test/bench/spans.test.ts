import { describe, expect, it } from 'vitest';
import type { RunEvent } from '../../shared/operations/run/event.ts';
import { findLongestChain, type Span, buildSpans } from './spans.ts';

const span = (what: string, from: number, to: number): Span => ({ what, from, to });

describe('the time spans of a run', () => {
  it('times each step from the start of the process, and adds a span for the time before the first step', () => {
    const events: RunEvent[] = [
      { at: 2000, type: 'run-started', run: 'r', cluster: 'c', steps: [] },
      { at: 2500, type: 'step-started', step: 'prepare/m1' },
      { at: 4000, type: 'step-finished', step: 'prepare/m1', outcome: 'changed', problems: [] },
    ];
    expect(buildSpans(events, 1000)).toEqual([span('reach, survey, check, plan, compare', 0, 1), span('prepare/m1', 1.5, 3)]);
  });
});

describe('the longest chain of steps', () => {
  it('follows the step that ended last before each one started', () => {
    const first = span('prepare/m1', 0, 2);
    const slow = span('images/m1', 2, 9);
    const quick = span('certificates/m1', 2, 3);
    const end = span('proof/m1', 9, 10);
    expect(findLongestChain([first, quick, slow, end], 'proof/')).toEqual([first, slow, end]);
  });

  it('is empty if the given last step did not run', () => {
    expect(findLongestChain([span('prepare/m1', 0, 2)], 'proof/')).toEqual([]);
  });
});
