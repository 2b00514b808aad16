import type { Plan } from '../../plan/plan.ts';
import type { Site, SiteNode } from '../../cluster/site.ts';
import type { Part } from '../../health/outdated/part.ts';
import { certificates } from './certificates.ts';
import { controlPlane, workers } from './control-plane.ts';
import { etcd } from './etcd.ts';
import { finalCleanupSteps } from './handover.ts';
import { withHooks } from './hooks.ts';
import { images } from './images.ts';
import { kubeletCheckSteps } from './kubelet.ts';
import { addOnSteps, endpoint, network } from './components.ts';
import { packages } from './packages.ts';
import { type DuePart, requestedParts } from './parts/due.ts';
import { prepare } from './prepare.ts';
import { inScope } from './scope.ts';
import { topologyLabels } from './reconfigure/labels.ts';
import { renewalTimers } from './auto-renewal.ts';
import { scheduledBackup } from './scheduled-backup.ts';
import * as core from '../../plan/steps/core.ts';
import { step, stepId } from '../../plan/step-draft.ts';
import type { StepDraft } from './step.ts';
import { sortTopologically } from './topological.ts';
import { nodeSshSteps } from './trust.ts';
import { verify } from './verify.ts';
import { reconcileEndpointHosts } from './endpoint-hosts.ts';
import { isControlPlane } from '../../spec/roles.ts';
import { etcdBalancers } from './etcd-balancer.ts';

/** The CNI waits for its images: a master may be registered before it has them, and its kubelet must not try to pull them. */
const networkAfterImages = (site: Site): StepDraft[] =>
  network(site).map((draft) => ({
    ...draft,
    needs: [...(draft.needs ?? []), ...site.masters.map((master) => stepId(core.images, master))],
  }));

/** The phases in order, as in an installation manual. */
const phasePlanners: readonly ((site: Site) => StepDraft[])[] = [
  prepare,
  nodeSshSteps,
  packages,
  images,
  certificates,
  etcd,
  etcdBalancers,
  endpoint,
  reconcileEndpointHosts,
  controlPlane,
  networkAfterImages,
  workers,
  kubeletCheckSteps,
  topologyLabels,
  addOnSteps,
  scheduledBackup,
  renewalTimers,
  verify,
  finalCleanupSteps,
];

/**
 * Plans the deployment of a site (the spec, the hosts' facts and the bundle). Pure: the same site always gives the same plan.
 * @param due what is written on the existing nodes
 * @param withheld the parts that must stay as they are
 */
export function planSite(site: Site, due: readonly DuePart[] = requestedParts(site), withheld: readonly Part[] = []): Plan {
  const drafts = phasePlanners.flatMap((planPhase) => planPhase(site));
  return buildPlan(
    site,
    inScope(
      site,
      withHooks(
        site,
        drafts.map((draft) => withoutCharts(draft, withheld)),
      ),
      due,
    ),
  );
}

/** A chart that names secrets is part of every apply, unless that would install a version which is withheld. */
function withoutCharts(draft: StepDraft, withheld: readonly Part[]): StepDraft {
  const { kind, membership } = draft;
  if (kind !== core.applications || membership === undefined) return draft;
  const charts = new Set(withheld.flatMap(({ chart, resources }) => (chart ? resources.map((one) => JSON.stringify(one)) : [])));
  return {
    ...draft,
    membership: { ...membership, resources: membership.resources.filter((one) => !charts.has(JSON.stringify(one))) },
  };
}

/** Builds a plan from step drafts. */
export const buildPlan = (site: Pick<Site, 'spec' | 'first'>, drafts: readonly StepDraft[]): Plan => ({
  cluster: site.spec.name,
  kubernetes: site.spec.kubernetes.version,
  steps: sortTopologically(drafts.map((draft) => step(draft, priority(site, draft)))),
});

/**
 * The critical path: the first master up to its init, together with etcd's members; then the joins. Steps that
 * nothing waits for, such as Helm, come last.
 */
function priority(site: Pick<Site, 'first'>, { node, phase }: StepDraft): number {
  if (phase === 'add-ons') return 0;
  const role = (n: SiteNode) => (n === site.first ? 3 : isControlPlane(n) ? 2 : 1);
  const earlyPhaseBonus = phase === 'prepare' || phase === 'etcd' ? 10 : 0;
  return role(node) + earlyPhaseBonus;
}
