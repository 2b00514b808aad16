import type { Site, SiteNode } from '../../cluster/site.ts';
import type { StepDraft as Draft } from '../../plan/step-draft.ts';
import type { EndpointId } from '../../components/chosen.ts';
import type { StepId } from '../../plan/plan.ts';
import type { ProblemCode } from '../../problems/problem.ts';

/** A step before the plan is assembled, on a node of a `Site` (the planner's input: spec, host facts and bundle). */
export type StepDraft<Node extends { readonly name: string } = SiteNode> = Draft<Node>;

/**
 * Plans the work on endpoint hosts: dedicated load balancers for the API, which are not nodes. The site that it receives lists
 * only the endpoint hosts of its `kind`, often none.
 */
export interface EndpointHostPlanner {
  readonly kind: EndpointId;
  /** The steps of an apply, which end before `kubeadm init`. */
  readonly reconcile: (site: Site) => StepDraft[];
  /** Updates the list of masters on the running hosts, without a bundle: after a master is removed, and in a repair. */
  readonly update: (site: Site, needs: readonly StepId[]) => StepDraft[];
  /** The findings of the health check that `update` repairs. */
  readonly repairs: readonly ProblemCode[];
  /** The health checks of the hosts that were reached. */
  readonly verify: (site: Pick<Site, 'spec' | 'masters' | 'first' | 'endpointHosts'>, needs: readonly StepId[]) => StepDraft[];
  /** Cleans every host that has this cluster's marker. */
  readonly reset: (site: Pick<Site, 'spec' | 'cluster' | 'endpointHosts'>) => StepDraft[];
}
