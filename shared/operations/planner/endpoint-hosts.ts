import type { Site } from '../../cluster/site.ts';
import type { StepId } from '../../plan/plan.ts';
import type { Problem } from '../../problems/problem.ts';
import { declarationOfHost } from '../../spec/endpoint-hosts.ts';
import { lvsPlanner } from './lvs/planner.ts';
import type { EndpointHostPlanner, StepDraft } from './step.ts';

/** One line for each endpoint with hosts of its own. */
const planners: readonly EndpointHostPlanner[] = [lvsPlanner];

/** Asks each planner about its own hosts, not only that of the spec: an earlier spec may have had another endpoint. */
const planEach = <Known extends Pick<Site, 'endpointHosts'>>(
  site: Known,
  plan: (planner: EndpointHostPlanner, site: Known) => StepDraft[],
): StepDraft[] =>
  planners.flatMap((planner) =>
    plan(planner, {
      ...site,
      endpointHosts: site.endpointHosts?.filter(({ name }) => declarationOfHost(name).kind === planner.kind),
    }),
  );

export const reconcileEndpointHosts: EndpointHostPlanner['reconcile'] = (site) =>
  planEach(site, ({ reconcile }, own) => reconcile(own));

export const updateEndpointHosts = (site: Site, needs: readonly StepId[]): StepDraft[] =>
  planEach(site, ({ update }, own) => update(own, needs));

export const verifyEndpointHosts: EndpointHostPlanner['verify'] = (site, needs) =>
  planEach(site, ({ verify }, own) => verify(own, needs));

export const resetEndpointHosts: EndpointHostPlanner['reset'] = (site) => planEach(site, ({ reset }, own) => reset(own));

/** Whether `updateEndpointHosts` repairs this finding of the health check. */
export const isEndpointHostFault = ({ code }: Problem): boolean => planners.some(({ repairs }) => repairs.includes(code));
