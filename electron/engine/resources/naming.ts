import type { Resource } from '../../../shared/plan/resources/resource.ts';
import { problem, ProblemError } from '../../../shared/problems/problem.ts';
import { VerbFailed, type Ask } from '../node/ask.ts';
import { nameOf } from '../../../shared/plan/resources/kind-of.ts';

/** A request whose failure is reported with the name of its resource, as `resource.failed`. */
export const naming = (ask: Ask<void>, resource: Resource, host: string): Ask<void> => ({
  ...ask,
  read: (answer) => {
    try {
      ask.read(answer);
    } catch (error) {
      if (!(error instanceof VerbFailed)) throw error;
      throw new ProblemError(problem('resource.failed', { resource: nameOf(resource) }, { host, evidence: error.evidence }));
    }
  },
});
