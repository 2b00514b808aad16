import { ProblemError } from '../../../../shared/problems/problem.ts';

/** A host that gives no usable answer is reported as not observed, and does not end the health check. */
export const ignoreProblems = <T>(promise: Promise<T> | undefined): Promise<T | undefined> =>
  Promise.resolve(promise).catch((error: unknown) => {
    if (error instanceof ProblemError) return undefined;
    throw error;
  });
