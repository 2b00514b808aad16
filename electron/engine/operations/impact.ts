import type { Impact, PlanFacts } from '../../../shared/operations/impact.ts';
import { type AnyRequest, operationOf } from '../../../shared/operations/requests.ts';
import { estimateDuration, typicalMs } from '../../../shared/operations/time-left.ts';
import { criticalPathMs } from '../../../shared/plan/plan.ts';
import { saveBackup } from '../../../shared/plan/steps/backup.ts';
import type { ResourceDiff } from '../resources/context.ts';
import { type AnyRun, isSatisfied, listChangingSteps } from './deployment.ts';
import { removeRenewalTimer } from '../../../shared/operations/planner/auto-renewal.ts';
import { etcdNodes } from '../../../shared/spec/roles.ts';

const changesApplication = ({ resource, state }: ResourceDiff): boolean =>
  state === 'unsatisfied' && (resource.kind === 'rollout' || (resource.kind === 'command' && resource.helmRelease !== undefined));

/** Describes a plan's impact (downtime, data loss, duration) for the confirmation prompt; undefined if there is nothing to do. */
export function describeImpact(request: AnyRequest, deployment: AnyRun): Impact | undefined {
  const { plan, diffs, isAllAtOnce = false } = deployment;
  const pending = new Set(plan.steps.filter((step) => !isSatisfied(diffs, step)));
  if (pending.size === 0) return undefined;
  const longestChainMs = criticalPathMs(plan.steps.map((step) => ({ ...step, ms: pending.has(step) ? typicalMs(step) : 0 })));
  const hasSpec = 'spec' in deployment;
  const facts: PlanFacts = {
    steps: listChangingSteps(deployment),
    masters: hasSpec ? deployment.site.masters.map(({ name }) => name) : deployment.masters,
    etcdHosts: hasSpec ? etcdNodes(deployment.site).map(({ name }) => name) : deployment.masters,
    takesBackup: plan.steps.some(({ title }) => title === saveBackup.title),
    isNewCluster: hasSpec && deployment.site.scope.kind === 'create',
    isAllAtOnce,
    stopsAutoRenewal: hasSpec && removeRenewalTimer(deployment.site).length > 0,
    changesApplications: [...diffs.values()].flat().some(changesApplication),
    warnings: hasSpec ? deployment.warnings.map(({ problem }) => problem) : [],
    // with many hosts, the concurrency limits make the run longer than its critical path
    typicalSeconds: Math.max(longestChainMs, estimateDuration([...pending])) / 1000,
  };
  return (hasSpec ? undefined : deployment.describeImpact?.(facts)) ?? operationOf(request).impact?.(request, facts);
}
