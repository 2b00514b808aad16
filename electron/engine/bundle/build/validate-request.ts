import { findComponents, type KnownHost, unmetRequirements } from '../../../../shared/needs/requirements.ts';
import { throwAll } from '../../../../shared/problems/problem.ts';
import type { BuildOptions } from './build.ts';

/**
 * Refuses a request whose pod network or add-ons could not be installed, before anything is downloaded.
 * @param hosts the target hosts, if an inventory file lists them
 * @throws {ProblemError} with every requirement that is not met
 */
export function validateRequest(
  { kubernetes, network, addOns, alone: withoutKubernetes }: Pick<BuildOptions, 'kubernetes' | 'network' | 'addOns' | 'alone'>,
  hosts: readonly KnownHost[] = [],
): void {
  throwAll(unmetRequirements(findComponents(withoutKubernetes === true ? undefined : network, addOns), kubernetes, hosts));
}
