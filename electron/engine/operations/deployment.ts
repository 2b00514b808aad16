import type { ClusterRecord } from '../../../shared/cluster/record.ts';
import type { ClusterState } from '../../../shared/cluster/state.ts';
import type { Finding } from '../../../shared/preflight/check.ts';
import type { Acceptance } from '../../../shared/spec/draft/draft.ts';
import type { Plan, Step, StepId } from '../../../shared/plan/plan.ts';
import { kindOf } from '../../../shared/plan/resources/kind-of.ts';
import type { Resource } from '../../../shared/plan/resources/resource.ts';
import type { CleanupStep } from '../../../shared/operations/operation.ts';
import type { AnyRequest } from '../../../shared/operations/requests.ts';
import type { ClusterSpec } from '../../../shared/spec/cluster-spec.ts';
import type { Problem } from '../../../shared/problems/problem.ts';
import type { Site } from '../../../shared/cluster/site.ts';
import type { Bundle } from '../bundle/bundle.ts';
import { concurrently } from '../util/concurrently.ts';
import type { Fleet } from '../hosts/fleet.ts';
import { type DeferredValueSources, createDeferredResolver } from '../cluster/material/deferred-values.ts';
import type { Observation } from '../cluster/observe.ts';
import { runHealthCheck } from '../cluster/health/health-check.ts';
import type { ResourceDiff, ResourceContext, ResourceEvent, ResourceHandlers } from '../resources/context.ts';
import { observeAll } from '../resources/observe.ts';
import type { SecretSource } from '../cluster/registry/login.ts';
import type { Workspace } from '../workspace/workspace.ts';
import type { RecordTransition } from './current-record.ts';
import type { RunResult } from '../util/scheduler/steps.ts';
import type { Monitoring } from '../../../shared/operations/run/availability.ts';
import type { Impact, PlanFacts } from '../../../shared/operations/impact.ts';
import type { Monitor } from '../cluster/availability/monitor.ts';
import type { BlobDistributor } from '../hosts/distribution/supply.ts';
import type { Node } from '../node/node.ts';

/** The inputs of a deployment. */
export interface DeploymentOptions extends SecretSource {
  readonly workspace: Workspace;
  readonly spec: ClusterSpec;
  readonly bundle: Bundle;
  readonly fleet: Fleet;
  /** The blockers that the operator has accepted. Acceptances for another bundle are ignored. */
  readonly accepted: readonly Acceptance[];
  /** Called with the blockers that were not accepted, before their problems are thrown. */
  readonly blocked?: (blockers: readonly Finding[]) => void;
}

/** The stages of preparing a deployment: probe the hosts (`survey`), run preflight checks, plan, and diff against the hosts. */
export type PreparationStage = 'survey' | 'check' | 'plan' | 'compare';

/** Hooks with which an operation extends the runner for one run. */
export interface RunExtension {
  readonly handlers: ResourceHandlers;
  /** Decides the run's result after its last step, before the clean-up. */
  readonly verdict?: (result: RunResult) => RunResult;
  /** Called at the end, however the run has ended. */
  readonly stop?: () => void;
}

/** A run that was planned and diffed against the hosts, but not started. */
export interface PlannedRun extends Pick<DeploymentOptions, 'workspace' | 'fleet'> {
  readonly plan: Plan;
  /** Set if the plan restarts all masters at the same time to replace their certificates. */
  readonly isAllAtOnce?: boolean;
  /** Findings that do not prevent the run: warnings, and accepted blockers. */
  readonly warnings: readonly Finding[];
  /** The diffs of each step's resources, in the order of the resources. */
  readonly diffs: ReadonlyMap<StepId, readonly ResourceDiff[]>;
  /** The steps that run after a failure or cancellation. */
  readonly cleanup?: readonly CleanupStep<{ readonly name: string }>[];
  readonly extension?: RunExtension;
  /** Saves an untested backup after a failure or cancellation, before the clean-up steps. Returns problems to report. */
  readonly saveUntestedBackup?: (result: RunResult, signal: AbortSignal) => Promise<Problem[]>;
  /** The final work on the operator's machine, while the run still holds the leases. @throws {ProblemError} */
  readonly finish?: (signal: AbortSignal) => Promise<void>;
  /** Collects notices for the operator after a success. They are reported as the `problems` of the run's result. */
  readonly findNotices?: (signal: AbortSignal) => Promise<readonly Problem[]>;
  readonly contextOf: (host: string, emit: (event: ResourceEvent) => void, signal: AbortSignal) => ResourceContext;
}

/** A run on a cluster that has a spec and a record. */
export interface Deployment extends PlannedRun, Omit<DeploymentOptions, 'addToMask'> {
  /** Set if etcd will still have other data than the record's, which must not be recorded as the cluster's. */
  readonly leavesOtherData?: boolean;
  readonly site: Site;
  /** The observed state of the cluster. */
  readonly state: ClusterState;
  /** How the run changes the cluster record. */
  readonly recordTransition: RecordTransition;
  /**
   * Revalidates the plan against a second observation, made once the leases are held. The plan is only valid for the cluster
   * state that it was built from.
   * @throws {ProblemError} `cluster.changed-meanwhile`, and what would now prevent the deployment
   */
  readonly confirm: (latest: Observation) => Promise<void> | void;
  /**
   * Changes the workspace before the first step, and returns the record from then on. Unlike `recordTransition.atBegin`, this
   * happens when the run has a journal, so a run that is killed halfway through it can be resumed.
   */
  readonly begin?: () => Promise<ClusterRecord>;
  /** Whether to record a missing baseline (a node's file digests, for drift detection) even if the run changes nothing. */
  readonly recordsMissingBaselines?: boolean;
  readonly monitoring?: Monitoring | undefined;
}

/** What a run needs besides its steps. */
export interface RunServices {
  /** Verifies the blobs that are missing on any host. @throws {ProblemError} `bundle.*` */
  readonly verifyBlobs: (signal: AbortSignal) => Promise<void>;
  /** The master at which an earlier run was interrupted may still refuse the VIP, and be the only one that could take it. */
  readonly endVipReleases?: (signal: AbortSignal) => Promise<void>;
  readonly startBlobTransfer: (signal: AbortSignal) => Promise<BlobDistributor | undefined>;
  readonly startMonitor: (signal: AbortSignal) => Promise<Monitor | undefined>;
}

/** A run that needs no spec: an application's, or one on an adopted cluster. */
export interface RunWithoutSpec extends PlannedRun {
  readonly masters: readonly string[];
  readonly services?: RunServices;
  readonly createRecorder: (options: RecordOptions) => RunRecorder;
  /** The plan's impact, where the operation's definition describes other steps. */
  readonly describeImpact?: ((plan: PlanFacts) => Impact) | undefined;
}

export type AnyRun = Deployment | RunWithoutSpec;

export interface RecordOptions {
  readonly run: string;
  readonly request: AnyRequest;
  /** The run without which a new deployment is not complete. It is recorded as unfinished from the deployment's start. */
  readonly followedBy?: AnyRequest | undefined;
  /** Who starts the run, as shown to other operators: `user@machine`. */
  readonly who: string;
}

/** Keeps what the workspace and the masters know of a run, so that other copies of the workspace see it. */
export interface RunRecorder {
  /** The owner of the leases; undefined if the run changes nothing, and takes none. */
  readonly leaseOwner: string | undefined;
  /** Whether it continues a run that has begun to change the cluster. */
  readonly isResumed?: boolean;
  /** Called under the leases. @throws {ProblemError} if the plan is no longer valid */
  readonly admit: (signal: AbortSignal) => Promise<void>;
  /** Called once the run has a journal. */
  readonly begin?: (signal: AbortSignal) => Promise<void>;
  /** Called when a lost host's lease was taken again. Another copy of the workspace may have held it in the meantime. */
  readonly afterReconnect?: (node: Node, signal: AbortSignal) => Promise<void>;
  readonly beforeStep: (step: Step, signal: AbortSignal) => Promise<void>;
  readonly afterStep?: (step: Step, signal: AbortSignal) => Promise<void>;
  /** Records a success. @returns problems that do not undo it */
  readonly commit?: (result: RunResult, signal: AbortSignal) => Promise<Problem[]>;
  /** What to say after a failure or a cancellation, besides its cause. */
  readonly adviseAfterFailure?: () => Problem[] | Promise<Problem[]>;
  /** Called under the leases, however the run has ended. */
  readonly end?: () => Promise<void>;
}

/** Returns a function that builds, for a host, the context in which resources are observed and applied. */
export const createContextFactory =
  (
    { fleet, bundle }: { readonly fleet: Fleet; readonly bundle: ResourceContext['blobs'] },
    cluster: string,
    material: DeferredValueSources,
    snapshotStore?: ResourceContext['saveBackup'],
  ): Deployment['contextOf'] =>
  (host, emit, signal) => {
    const node = fleet.nodes.get(host);
    if (!node) throw new Error(`no connection to host ${host}, which the plan refers to`);
    return {
      node,
      resolve: createDeferredResolver(material),
      blobs: bundle,
      saveBackup: snapshotStore,
      cluster,
      emit,
      signal,
      runHealthCheck: (resource, context) => runHealthCheck(resource, context, fleet.nodes),
    };
  };

/** Diffs all resources against their hosts, in one round trip per host. */
export async function diffPlan(
  plan: Plan,
  contextOf: PlannedRun['contextOf'],
  signal: AbortSignal,
): Promise<Map<StepId, readonly ResourceDiff[]>> {
  const stepsByHost = new Map<string, Step[]>();
  for (const step of plan.steps) {
    const steps = stepsByHost.get(step.host);
    if (steps) steps.push(step);
    else stepsByHost.set(step.host, [step]);
  }
  const diffsByHost = await concurrently([...stepsByHost], stepsByHost.size, async ([host, steps]) => {
    const diffed = await observeAll(
      steps.flatMap((step): readonly Resource[] => step.resources),
      contextOf(host, () => undefined, signal),
    );
    let offset = 0;
    return steps.map((step) => [step.id, diffed.slice(offset, (offset += step.resources.length))] as const);
  });
  return new Map(diffsByHost.flat());
}

/** Whether a step is already done. Tests are ignored, so a step that has only tests is never satisfied. */
export function isSatisfied(diffs: Deployment['diffs'], step: Step): boolean {
  const stateful = (diffs.get(step.id) ?? []).filter(({ resource }) => !kindOf(resource).isTest);
  return stateful.length > 0 && stateful.every((diff) => diff.state === 'satisfied');
}

/** The steps that will change something. */
export const listChangingSteps = ({ plan, diffs }: Pick<Deployment, 'plan' | 'diffs'>): Step[] =>
  plan.steps.filter((step) => step.phase !== 'verify' && step.risk !== 'read-only' && !isSatisfied(diffs, step));
