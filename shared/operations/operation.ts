import type { z } from 'zod';
import type { ClusterRecord } from '../cluster/record.ts';
import type { ClusterState, StateKind } from '../cluster/state.ts';
import type { BundleManifest } from '../model/bundle.ts';
import type { Language, LocalizedText } from '../model/language.ts';
import type { Observed } from '../model/observed.ts';
import type { StepDraft } from './planner/step.ts';
import { type Problem, problem } from '../problems/problem.ts';
import type { ClusterSpec } from '../spec/cluster-spec.ts';
import type { Site, SiteNode } from '../cluster/site.ts';
import type { StepId } from '../plan/plan.ts';
import type { StepKind } from '../plan/step-kind.ts';
import type { Backup } from '../cluster/backups/backup.ts';
import type { Dialog, RunDisplay } from './dialog.ts';
import type { DescribeImpact } from './impact.ts';
import type { Monitoring } from './run/availability.ts';
import type { QueryResultLookup, HostQuery } from './queries.ts';
import type { ClusterCondition } from '../cluster/condition.ts';
import type { UnfinishedTraits } from './unfinished/declaration.ts';
import type { RunEvent } from './run/event.ts';
import type { ControlPlaneRoles } from '../spec/roles.ts';
import { releasedStates } from '../model/released-states.ts';

/**
 * Whether an operation begins with a backup. `required`: it is refused without one. `if-etcd-answers`: the same, unless no etcd
 * member answers. `if-possible`: a missing backup is only a warning.
 */
export type BackupPolicy = 'required' | 'if-etcd-answers' | 'if-possible' | 'none';

/** An existing cluster as it was just observed. */
export interface ObservedCluster extends Omit<Site, 'bundle' | 'scope'> {
  readonly record: ClusterRecord;
  readonly state: ClusterState;
  readonly observed: Observed;
  /** The desired spec, as the user gave it; `spec` has the recorded settings. */
  readonly wanted?: ClusterSpec | undefined;
  /** The bundle that the request names, if it names one. */
  readonly bundle?: BundleManifest | undefined;
  /** The backups in the workspace, oldest first. */
  readonly backups: readonly Backup[];
  /** The fingerprint of the masters' encryption key for Secrets, if they have one. */
  readonly secretsKey?: string | undefined;
  /** Whether the cluster was deleted. Only hosts that were unreachable during the reset remain. */
  readonly isDeleted?: boolean;
  /** Whether an unfinished operation replaces etcd's data. */
  readonly isRestoring?: boolean;
}

/**
 * A step that undoes something after a run has failed or was cancelled. It does not run if Barque is killed, so a change
 * that must always be undone also needs a timer on the host.
 */
export interface CleanupStep<Node extends { readonly name: string } = SiteNode> extends Omit<StepDraft<Node>, 'needs'> {
  /** The clean-up runs only if this step was started. */
  readonly ifStarted: StepId;
  /** The clean-up is skipped if this step, which undoes the same change, has succeeded. */
  readonly unlessSucceeded?: StepId;
  /** The only limit on the step: cancelling a run does not cancel its clean-up. */
  readonly timeoutSeconds: number;
  /** Whether to wait for an unreachable host. By default the step fails at once. */
  readonly awaitsHost?: true;
}

/** The result of planning an operation. */
export interface PlannedOperation {
  /** The blockers of the operation; empty if it may start. */
  readonly refused: readonly Problem[];
  /** What the user should know before the operation starts: its consequences, and what remains to be done by hand. */
  readonly warnings: readonly Problem[];
  readonly steps: readonly StepDraft[];
  /** The steps of a later run that this one prepares. The health preflight checks these instead of `steps`; they do not run. */
  readonly preflightSteps?: readonly StepDraft[];
  /** The clean-up steps of a host run in this order, even if an earlier one fails. */
  readonly cleanup?: readonly CleanupStep[];
  /** What is measured during the run. */
  readonly monitoring?: Monitoring;
  /** Notes that the command line prints above the steps. */
  readonly notes?: (now: number) => readonly LocalizedText[];
  /** By default a backup is required if an irreversible step is still to be done. */
  readonly backup?: BackupPolicy;
  /** Removed nodes that stay in the spec, because other hosts replace them. */
  readonly replaced?: readonly string[];
  /** Updates the record before the first step, in case the run does not finish. */
  readonly recordAtStart?: (record: ClusterRecord) => ClusterRecord;
  /** Updates the record after a successful run; returns undefined if the cluster no longer exists. */
  readonly recordOnSuccess: (record: ClusterRecord) => ClusterRecord | undefined;
}

/** Plans an operation on an existing cluster. It is pure: after an interruption it plans again, and the plan is compared with the hosts. */
export interface Planner<Request, Result extends PlannedOperation = PlannedOperation> {
  /** The nodes that the operation targets, even if they are in the spec but have not joined. They must be reachable. */
  readonly targetNodes?: (request: Request) => readonly string[];
  /** Whether it also concerns a node whose join has begun and not finished. That node may be unreachable. */
  readonly includesJoiningNodes?: (request: Request, node: ControlPlaneRoles) => boolean;
  /** Target nodes that have joined the cluster may be unreachable. */
  readonly allowsUnreachableTargets?: true;
  /** Hosts may be booting, so the operation waits for those that do not answer yet. */
  readonly awaitsHosts?: true;
  /** The operation also connects to the endpoint hosts (dedicated load balancers). */
  readonly needsEndpointHosts?: true;
  /** By default a worker that returns unusable output counts as unreachable. */
  readonly failsOnFaultyWorker?: true;
  /** It also works on the remaining hosts of a cluster that was deleted. */
  readonly worksOnDeleted?: true;
  /** It installs no certificate, so a damaged one in the workspace does not stop it. */
  readonly needsNoCertificates?: true;
  /** The disk space that it needs in the workspace, in bytes. */
  readonly workspaceBytes?: (cluster: ObservedCluster) => number;
  /** Whether the plan stays valid if the cluster has changed to this allowed state since planning. By default it does not. */
  readonly toleratesClusterState?: (state: StateKind, request: Request) => boolean;
  /** Queries for what the observed state does not show. Each host runs its queries in one round trip. */
  readonly queries?: (cluster: ObservedCluster, request: Request) => readonly HostQuery[];
  /** Builds the plan; `resultOf` looks up the result of one of `queries`. */
  readonly plan: (cluster: ObservedCluster, request: Request, resultOf: QueryResultLookup) => Result;
}

/** The name of a run, and its titles while it runs and after it has ended. */
export type Titles = Readonly<Record<'name' | 'running' | 'success' | 'failed', string>>;

/** The result of a successful run. */
export interface RunSuccess {
  /** The workspace's directory. */
  readonly workspace: string;
  /** The workspace's directory with the kubeconfig. */
  readonly exports: string;
  readonly hasSkips: boolean;
}

/** What the workspace shows about the effects of an earlier run. */
export interface RunEffects {
  readonly hasChangedHosts: boolean;
  /** The nodes that are in the spec and have not joined yet. */
  readonly joining: readonly string[];
}

/** The definition of an operation, such as apply, upgrade or backup. A run is one execution of an operation. */
export interface Operation<Request> extends UnfinishedTraits<Request> {
  readonly titles: Readonly<Record<Language, Titles>>;
  /** Alternative titles, keyed by the name that `variantOf` returns for a request. */
  readonly variants?: Readonly<Record<string, Readonly<Record<Language, Titles>>>>;
  readonly variantOf?: (request: Request) => string | undefined;
  readonly display?: RunDisplay;
  /** Present if the dialog for any operation can preview and start it. */
  readonly dialog?: Dialog<Request>;
  /**
   * The impact summary for its confirmation prompt, in the UI and on the command line, and whether a name must be typed. Every
   * operation that asks for confirmation declares it (impact.test.ts).
   */
  readonly impact?: DescribeImpact<Request>;
  /** The states of the cluster in which it may start; absent if that depends on the spec. */
  readonly allowedIn?: readonly StateKind[];
  /** The kinds of steps that only this operation has. */
  readonly steps?: readonly StepKind[];
  /**
   * How long a run that did not succeed can be resumed.
   * - `until-used`: until any other run has succeeded.
   * - `until-changed` (default): until another run has changed the cluster. For example, an interrupted shutdown must not be
   *   resumed after the cluster was started again.
   * - `until-done`: until it succeeds, regardless of later runs.
   * - `always`: even after it has succeeded.
   */
  readonly resumable?: 'never' | 'until-used' | 'until-changed' | 'until-done' | 'always';
  /** It does not change the cluster. */
  readonly readOnly?: true;
  /** It changes no setting of the cluster, so an earlier run of another operation can still be resumed after it. */
  readonly keepsEarlierRunsResumable?: true;
  /** With `keepsEarlierRunsResumable`: whether a request only stages files, so that its success finishes only earlier stagings. */
  readonly onlyStages?: (request: Request) => boolean;
  /** What the operation restarts. It is refused if the health check shows that the nodes would not come up again. */
  readonly restarts?: 'hosts' | 'kubelets';
  /** After its success no earlier run can be resumed, because that would undo it. */
  readonly supersedesEarlierRuns?: true;
  /** A host that is lost during the run is waited for as long as a boot may take. */
  readonly rebootsHosts?: true;
  /** Once the maintenance window has ended, the run can stop before a step that is irreversible or needs the window. */
  readonly stopsAtWindowEnd?: true;
  /** The request's `cluster` must be the cluster's name, typed by the user. */
  readonly confirmByName?: {
    readonly prompt: (name: string, request: Request) => LocalizedText;
    readonly mismatch: (typed: string, name: string) => Problem;
  };
  /** After its success the cluster runs the versions of the request's bundle. */
  readonly installsBundle?: true;
  /** Its bundle has only what this run needs, so the workspace does not keep it as the cluster's. */
  readonly keepsClusterBundle?: true;
  /** After its success the cluster is down on purpose. */
  readonly shutsDown?: true;
  /** The UI passes it the unapplied configuration overrides (`merge`), since some can only be corrected by this operation. */
  readonly usesDraftMerge?: true;
  /** The condition that its run leaves the cluster in, unless a bundle was installed since. */
  readonly resultingCondition?: (request: Request, run: RunEffects) => ClusterCondition | undefined;
  /** The name of the backup that a request creates. */
  readonly backupName?: (request: Request) => string | undefined;
  /** Its runs have a report of their own (reports/run-reports.ts). */
  readonly hasReport?: true;
  /** Loads the function that formats its events for the command line. */
  readonly eventFormatter?: () => Promise<(event: RunEvent, language: Language) => string | undefined>;
  /** The command line's last line after a success; by default "Done." */
  readonly successMessage?: (request: Request, success: RunSuccess) => LocalizedText | undefined;
}

/** An operation planned from the observed cluster alone. It needs code in the engine only to extend a run (preparers.ts). */
export interface ClusterOperation<Request> extends Operation<Request> {
  readonly allowedIn: readonly StateKind[];
  /** Loaded on demand: the UI needs every definition at start-up, but no planner. */
  readonly planner: () => Promise<Planner<Request>>;
  readonly dialog: Dialog<Request>;
  /** A button below the cluster's status; by default it is shown in all allowed states. */
  readonly button?: { readonly request: NoInfer<Request>; readonly shownIn?: readonly StateKind[] };
}

/** A request is stored with its run. Its `operation` is the operation's name, which must never change. */
type RequestSchema = z.ZodObject<{ operation: z.ZodLiteral<string> }>;

/** Defines an operation on an existing cluster. */
export const clusterOperation = <S extends RequestSchema>(
  request: S,
  definition: ClusterOperation<z.infer<S>>,
): ClusterOperation<z.infer<S>> & { readonly request: S } => ({ ...definition, request });

/** Defines an operation that creates keys on this machine while it plans. The engine prepares it (operations/preparers.ts). */
export const engineOperation = <S extends RequestSchema>(
  request: S,
  definition: Operation<z.infer<S>>,
): Operation<z.infer<S>> & { readonly request: S } => ({ ...definition, request });

/** The refusal of an operation that the cluster's state does not allow. */
export const refusalInState = (operation: string, { en, zh }: Readonly<Record<Language, Titles>>, state: StateKind): Problem =>
  problem('cluster.not-now', { operation, state: releasedStates[state], en: en.name, zh: zh.name });

/** The refusal of a plan that was made when the cluster was in another state. */
export const refusalAfterChange = (planned: StateKind, current: StateKind): Problem =>
  problem('cluster.changed-meanwhile', { was: releasedStates[planned], is: releasedStates[current] });
