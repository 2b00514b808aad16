import type { Site } from '../../cluster/site.ts';
import type { StepId } from '../../plan/plan.ts';
import type { Problem } from '../../problems/problem.ts';
import { declarationOfHost } from '../../spec/endpoint-hosts.ts';
import { lvsPlanner } from './lvs/planner.ts';
import type { EndpointHostPlanner, StepDraft } from './step.ts';

/** One planner for each endpoint kind that has dedicated hosts. */
const planners: readonly EndpointHostPlanner[] = [lvsPlanner];

/** Calls every planner with its own hosts, not only the spec's planner: an earlier spec may have had another endpoint. */
const planEach = <PartialSite extends Pick<Site, 'endpointHosts'>>(
  site: PartialSite,
  plan: (planner: EndpointHostPlanner, site: PartialSite) => StepDraft[],
): StepDraft[] =>
  planners.flatMap((planner) =>
    plan(planner, {
      ...site,
      endpointHosts: site.endpointHosts?.filter(({ name }) => declarationOfHost(name).kind === planner.kind),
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
