import type { Site } from '../../cluster/site.ts';
import type { StepId } from '../../plan/plan.ts';
import type { Problem } from '../../problems/problem.ts';
import { endpointHostTypeOfHost } from '../../spec/endpoint-hosts.ts';
import { lvsPlanner } from './lvs/planner.ts';
import type { EndpointHostPlanner, StepDraft } from './step.ts';

/** One planner for each kind of control plane endpoint that runs on endpoint hosts (dedicated load balancers). */
const planners: readonly EndpointHostPlanner[] = [lvsPlanner];

/** Calls every planner, each with the hosts of its kind: hosts may remain from an earlier spec with another kind of endpoint. */
const planEach = <PartialSite extends Pick<Site, 'endpointHosts'>>(
  site: PartialSite,
  plan: (planner: EndpointHostPlanner, site: PartialSite) => StepDraft[],
): StepDraft[] =>
  planners.flatMap((planner) =>
    plan(planner, {
      ...site,
      endpointHosts: site.endpointHosts?.filter(({ name }) => endpointHostTypeOfHost(name).kind === planner.kind),
    }),
  );

export const reconcileEndpointHosts: EndpointHostPlanner['reconcile'] = (site) =>
  planEach(site, ({ reconcile }, ownSite) => reconcile(ownSite));

export const updateEndpointHosts = (site: Site, needs: readonly StepId[]): StepDraft[] =>
  planEach(site, ({ update }, ownSite) => update(ownSite, needs));

export const verifyEndpointHosts: EndpointHostPlanner['verify'] = (site, needs) =>
  planEach(site, ({ verify }, ownSite) => verify(ownSite, needs));

export const resetEndpointHosts: EndpointHostPlanner['reset'] = (site) => planEach(site, ({ reset }, ownSite) => reset(ownSite));

/** Whether `updateEndpointHosts` repairs this finding of the health check. */
export const isEndpointHostFault = ({ code }: Problem): boolean => planners.some(({ repairs }) => repairs.includes(code));
