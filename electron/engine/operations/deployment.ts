import type { ClusterState } from '../../../shared/cluster/state.ts';
import type { Finding } from '../../../shared/preflight/check.ts';
import type { Acceptance } from '../../../shared/spec/draft/draft.ts';
import type { Plan, Step, StepId } from '../../../shared/plan/plan.ts';
import { kindOf } from '../../../shared/plan/resources/kind-of.ts';
import type { Resource } from '../../../shared/plan/resources/resource.ts';
import type { CleanupStep } from '../../../shared/operations/operation.ts';
import type { ClusterSpec } from '../../../shared/spec/cluster-spec.ts';
import type { Problem } from '../../../shared/problems/problem.ts';
import type { Site } from '../../../shared/cluster/site.ts';
import type { Bundle } from '../bundle/bundle.ts';
import { concurrently } from '../util/concurrently.ts';
import type { Fleet } from '../hosts/fleet.ts';
import { type Material, materialOf } from '../cluster/material/deferred-values.ts';
import type { Observation } from '../cluster/observe.ts';
import { runHealthCheck } from '../cluster/health/health-check.ts';
import type { ResourceDiff, ResourceContext, ResourceEvent, ResourceHandlers } from '../resources/context.ts';
import { observeAll } from '../resources/observe.ts';
import type { SecretKeeper } from '../cluster/registry/login.ts';
import type { Workspace } from '../workspace/workspace.ts';
import type { Recording } from './current-record.ts';
import type { RunResult } from '../util/scheduler/steps.ts';
import type { Monitoring } from '../../../shared/operations/run/availability.ts';

/** What a deployment needs. */
export interface DeploymentOptions extends SecretKeeper {
  readonly workspace: Workspace;
  readonly spec: ClusterSpec;
  readonly bundle: Bundle;
  readonly fleet: Fleet;
  /** The blockers that a person has accepted. Acceptances for another bundle do not count. */
  readonly accepted: readonly Acceptance[];
  /** Called with the blockers that were not accepted, before their problems are thrown. */
  readonly blocked?: (blockers: readonly Finding[]) => void;
}

/** The stages of preparing a deployment. */
export type PreparationStage = 'survey' | 'check' | 'plan' | 'compare';

/** What an operation adds to the runner for one run. */
export interface RunExtension {
  readonly handlers: ResourceHandlers;
  /** Decides the run's result after its last step, before the clean-up. */
  readonly verdict: (result: RunResult) => RunResult;
  /** Called at the end, however the run has ended. */
  readonly stop: () => void;
}

/** A deployment that was planned and compared with the hosts, but not started. */
export interface Deployment extends Omit<DeploymentOptions, 'conceal'> {
  readonly site: Site;
  /** The observed state of the cluster. */
  readonly state: ClusterState;
  /** The record that the workspace will have. */
  readonly recording: Recording;
  readonly plan: Plan;
  /** Findings that do not prevent the deployment: warnings, and accepted blockers. */
  readonly warnings: readonly Finding[];
  /** The comparison of each step's resources with their hosts, in the same order. */
  readonly diffs: ReadonlyMap<StepId, readonly ResourceDiff[]>;
  /**
   * Is given a second look at the cluster, from when nobody else can change it any more. The decisions only hold for the cluster that was
   * observed.
   * @throws {ProblemError} `cluster.changed-meanwhile`, and what would now prevent the deployment
   */
  readonly confirm: (again: Observation) => Promise<void> | void;
  /** The steps that run after a failure or a cancel. */
  readonly cleanup?: readonly CleanupStep[];
  /** Whether nodes without a baseline get one even if the run has nothing to change. */
  readonly adoptsFiles?: boolean;
  readonly monitoring?: Monitoring | undefined;
  readonly extension?: RunExtension;
  /** Saves what it can after a failure or a cancel, before the clean-up steps; returns what the operator should know. */
  readonly salvage?: (result: RunResult, signal: AbortSignal) => Promise<Problem[]>;
  /** What remains to be done on this machine at the end, while the run still holds the leases. @throws {ProblemError} */
  readonly finish: (signal: AbortSignal) => Promise<void>;
  readonly contextOf: (host: string, emit: (event: ResourceEvent) => void, signal: AbortSignal) => ResourceContext;
}

/** The context in which the resources of a plan are observed and applied, for each host. */
export const contextsOf =
  (
    { fleet, bundle }: Pick<DeploymentOptions, 'fleet' | 'bundle'>,
    cluster: string,
    material: Material,
    keep?: ResourceContext['keep'],
  ): Deployment['contextOf'] =>
  (host, emit, signal) => {
    const node = fleet.nodes.get(host);
    if (!node) throw new Error(`the plan names ${host}, which the fleet does not have`);
    return {
      node,
      resolve: materialOf(material),
      blobs: bundle,
      keep,
      cluster,
      emit,
      signal,
      prove: (resource, context) => runHealthCheck(resource, context, fleet.nodes),
    };
  };

/** Compares all resources with their hosts, in one round trip for each host. */
export async function diffPlan(
  plan: Plan,
  contextOf: (host: string) => ResourceContext,
): Promise<Map<StepId, readonly ResourceDiff[]>> {
  const stepsOf = new Map<string, Step[]>();
  for (const step of plan.steps) {
    const steps = stepsOf.get(step.host);
    if (steps) steps.push(step);
    else stepsOf.set(step.host, [step]);
  }
  const ofHosts = await concurrently([...stepsOf], stepsOf.size, async ([host, steps]) => {
    const diffed = await observeAll(
      steps.flatMap((step): readonly Resource[] => step.resources),
      contextOf(host),
    );
    let at = 0;
    return steps.map((step) => [step.id, diffed.slice(at, (at += step.resources.length))] as const);
  });
  return new Map(ofHosts.flat());
}

/** Whether a step was found to be done already. A test is never done already, unless its step leaves a mark. */
export function isSatisfied(diffs: Deployment['diffs'], step: Step): boolean {
  const lasting = (diffs.get(step.id) ?? []).filter(({ resource }) => !kindOf(resource).isTest);
  return lasting.length > 0 && lasting.every((j) => j.state === 'satisfied');
}

/** The steps that will change something. */
export const changesOf = ({ plan, diffs }: Pick<Deployment, 'plan' | 'diffs'>): Step[] =>
  plan.steps.filter((step) => step.phase !== 'verify' && step.risk !== 'read-only' && !isSatisfied(diffs, step));
