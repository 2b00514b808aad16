import { expect } from 'vitest';
import type { RunEvent } from '../../../shared/operations/run/event.ts';
import type { RunEnd } from '../operations/runner.ts';
import type { DeployResult } from './practice.fixture.ts';

/** Plans a run and carries it out; every call has the same request. */
export type Attempt = (options: { signal: AbortSignal; observer: (event: RunEvent) => void }) => Promise<RunEnd | DeployResult>;

/** Where a run was interrupted, by the ids of steps. */
export interface Interruption {
  readonly after: string;
  /** The steps that ran concurrently. They were cancelled midway, and may be complete by the next attempt. */
  readonly during: string[];
}

/** All steps after or during which a run was interrupted. */
export const listInterruptedSteps = (all: readonly Interruption[]): string[] =>
  all.flatMap(({ after, during }) => [after, ...during]);

/**
 * Repeats an attempt until it succeeds, and interrupts it once after each step that changed something. No attempt may have a problem.
 * @param earlier interruptions that are not repeated
 */
export async function runWithInterruptions(attempt: Attempt, earlier: readonly Interruption[] = []): Promise<Interruption[]> {
  const interruptions: Interruption[] = [];
  const soFar = () => `interrupted after ${interruptions.map(({ after }) => after).join(', ')}`;
  for (;;) {
    const abort = new AbortController();
    const { signal } = abort;
    const observer = (event: RunEvent) => {
      if (event.type !== 'step-finished' || event.outcome === 'satisfied') return;
      if (signal.aborted) interruptions.at(-1)?.during.push(event.step);
      else if (event.outcome === 'changed' && ![...earlier, ...interruptions].some(({ after }) => after === event.step)) {
        interruptions.push({ after: event.step, during: [] });
        abort.abort();
      }
    };
    const { outcome, problems } = await attempt({ signal, observer }).then(
      (end) => ('result' in end ? end.result : end),
      (error: unknown) => {
        // a run that is interrupted after its last step has no result
        if (signal.aborted && error === signal.reason) return { outcome: 'cancelled', problems: [] };
        throw new Error(soFar(), { cause: error });
      },
    );
    expect(problems, soFar()).toEqual([]);
    if (outcome === 'success') return interruptions;
    expect([outcome, signal.aborted], soFar()).toEqual(['cancelled', true]);
  }
}
