import type { RequestOf } from '../../../../shared/operations/requests.ts';
import { problem, ProblemError } from '../../../../shared/problems/problem.ts';
import { prepareApply } from '../apply/apply.ts';
import { listChangingSteps } from '../deployment.ts';
import type { Prepare } from '../prepared-run.ts';

/**
 * Prepares `barque verify`: plans an apply, requires that it would change nothing, and adds the tests that start pods.
 * @throws {ProblemError} `run.not-finished` if a host differs from the plan
 */
export const prepareVerify: Prepare<RequestOf<'verify'>> = async (request, context, signal) => {
  const apply = await prepareApply(request, context, signal);
  const steps = listChangingSteps(apply.deployment).map(({ id }) => id);
  if (steps.length > 0) throw new ProblemError(problem('run.not-finished', { steps }));
  return { ...apply, forcePodNetworkTest: true };
};
