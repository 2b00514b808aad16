import { maintenanceQueries, planMaintenance } from '../../../shared/operations/node-maintenance/maintenance.ts';
import type { RequestOf } from '../../../shared/operations/requests.ts';
import { type AdoptedContext, type AdoptedPlan, clusterHostsOf, requireApi } from './planning.ts';

/** @throws {ProblemError} `adopt.api-down` */
export async function planNodeMaintenance(
  { cluster, query }: AdoptedContext,
  request: RequestOf<'node-maintenance'>,
): Promise<AdoptedPlan> {
  const hosts = clusterHostsOf(cluster, requireApi(cluster));
  return planMaintenance(hosts, request, await query(maintenanceQueries(hosts, request)));
}
