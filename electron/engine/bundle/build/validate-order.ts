import { componentsNamed, type KnownHost, unmetRequirements } from '../../../../shared/needs/requirements.ts';
import { throwAll } from '../../../../shared/problems/problem.ts';
import type { BuildOrder } from './build.ts';

/**
 * Refuses an order whose pod network or add-ons could not be installed, before anything is downloaded.
 * @param hosts those of the site's inventory, if there is one
 * @throws {ProblemError} with every requirement that is not met
 */
export function validateOrder(
  { kubernetes, network, addOns, alone }: Pick<BuildOrder, 'kubernetes' | 'network' | 'addOns' | 'alone'>,
  hosts: readonly KnownHost[] = [],
): void {
  throwAll(unmetRequirements(componentsNamed(alone === true ? undefined : network, addOns), kubernetes, hosts));
}
