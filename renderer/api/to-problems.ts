import { problem, ProblemError, type Problem } from '../../shared/problems/problem.ts';

export type Problems = readonly [Problem, ...Problem[]];

/** Turns any exception into problems. An exception without problems is a bug in Barque and is shown as one. */
export function toProblems(error: unknown): Problems {
  if (error instanceof ProblemError) return error.problems;
  // `face` stands for the UI, where the exception was thrown
  return [problem('engine.fault', { call: 'face', reason: error instanceof Error ? error.message : String(error) })];
}
