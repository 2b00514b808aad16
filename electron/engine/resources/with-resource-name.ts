import type { Resource } from '../../../shared/plan/resources/resource.ts';
import { problem, ProblemError } from '../../../shared/problems/problem.ts';
import { VerbFailed, type NodeRequest } from '../node/request.ts';
import { nameOf } from '../../../shared/plan/resources/kind-of.ts';

/** Wraps a request so that its failure is reported as `resource.failed`, with the resource's name. */
export const withResourceName = (request: NodeRequest<void>, resource: Resource, host: string): NodeRequest<void> => ({
  ...request,
  read: (answer) => {
    try {
      request.read(answer);
    } catch (error) {
      if (!(error instanceof VerbFailed)) throw error;
      throw new ProblemError(problem('resource.failed', { resource: nameOf(resource) }, { host, evidence: error.evidence }));
    }
  },
});
