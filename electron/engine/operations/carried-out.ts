import { ProblemError } from '../../../shared/problems/problem.ts';
import type { RunEvent } from '../../../shared/run/event.ts';
import { maskProblem } from '../journal/mask.ts';
import type { RunResult } from '../runner/steps.ts';
import { carryOut, type Order } from './carry-out.ts';
import type { Deployment } from './deployment.ts';

export type RunEnd = Pick<RunResult, 'outcome' | 'problems' | 'skipped'>;

/**
 * Carries out a deployment. A problem after the first step has started, such as a full disk for the journal, is a failed run.
 * Its problems are masked.
 * @throws {ProblemError} what prevented the first step; nothing was changed then
 */
export async function carriedOut(
  deployment: Deployment,
  order: Omit<Order, 'observer'>,
  onEvent: (event: RunEvent) => void,
  signal: AbortSignal,
): Promise<RunEnd> {
  const progressed = { begun: false };
  const observer = (event: RunEvent) => {
    progressed.begun ||= event.type === 'step-started';
    onEvent(event);
  };
  const masked = (end: RunEnd): RunEnd => ({ ...end, problems: end.problems.map((one) => maskProblem(one, order.hide)) });
  try {
    return masked(await carryOut(deployment, { ...order, observer }, signal));
  } catch (error) {
    if (!progressed.begun || !(error instanceof ProblemError)) throw error;
    return masked({ outcome: 'failed', problems: error.problems, skipped: [] });
  }
}
