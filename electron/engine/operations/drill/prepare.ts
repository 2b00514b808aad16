import { drillOperation } from '../../../../shared/operations/drill/definition.ts';
import { drill } from '../../../../shared/operations/drill/drill.ts';
import type { DrillRequest } from '../../../../shared/operations/drill/request.ts';
import { prepareClusterOperation } from '../cluster-operation.ts';
import type { Prepare } from '../prepared-run.ts';
import { Drill } from './drill.ts';
import { isPracticeHost } from '../../../../shared/bundle/practice/practice.ts';
import { practiceDrill } from './practice-drill.ts';
import { deployedTargets } from './victim.ts';

/** Plans a failover drill, and attaches the run extension that injects the faults and measures the downtime. */
export const prepareDrill: Prepare<DrillRequest> = async (request, context, signal) => {
  const { intent, deployment, ...prepared } = await prepareClusterOperation(drillOperation, drill, request, context, signal);
  const { site, fleet } = deployment;
  const extension = isPracticeHost(site.first.facts)
    ? practiceDrill(intent.setup, fleet.nodes)
    : new Drill(intent.setup, fleet.nodes, deployedTargets(intent.setup, fleet.nodes));
  return { ...prepared, deployment: { ...deployment, extension } };
};
