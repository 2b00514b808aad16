import type { z } from 'zod';
import type { ClusterRecord } from '../cluster/record.ts';
import type { ClusterState, StateKind } from '../cluster/state.ts';
import type { BundleManifest } from '../model/bundle.ts';
import type { Language, Words } from '../model/language.ts';
import type { Observed } from '../model/observed.ts';
import type { StepDraft } from './planner/step.ts';
import type { Problem } from '../problems/problem.ts';
import type { ClusterSpec } from '../spec/cluster-spec.ts';
import type { Site } from '../cluster/site.ts';
import type { StepId } from '../plan/plan.ts';
import type { StepKind } from '../plan/step-kind.ts';
import type { Backup } from '../cluster/backups/backup.ts';
import type { Dialog, RunDisplay } from './dialog.ts';
import type { Monitoring } from './run/availability.ts';
import type { AnswerTo, HostQuery } from './queries.ts';
import type { ClusterCondition } from '../cluster/condition.ts';
import type { RunEvent } from './run/event.ts';

/**
 * Whether an operation begins with a backup. `required`: it is refused without one. `if-etcd-answers`: the same, unless there is nothing to
 * take one from. `if-possible`: without one there is a warning.
 */
export type BackupPolicy = 'required' | 'if-etcd-answers' | 'if-possible' | 'none';

/** An existing cluster as it was found now. */
export interface FoundCluster extends Omit<Site, 'bundle' | 'scope'> {
  readonly record: ClusterRecord;
  readonly state: ClusterState;
  readonly observed: Observed;
  /** The spec that the operator has given; `spec` has the recorded settings. */
  readonly wanted?: ClusterSpec | undefined;
  /** The bundle that the request names, if it names one. */
  readonly bundle?: BundleManifest | undefined;
  /** The backups in the workspace, oldest first. */
  readonly backups: readonly Backup[];
  /** The fingerprint of the key for Secrets that the masters have, if they have one. */
  readonly secretsKey?: string | undefined;
  /** Whether it was ended before: what is left of it are hosts that were unreachable then. */
  readonly isEnded?: boolean;
}

/**
 * A step that undoes something after a run has failed or was cancelled. It does not run if Barque is killed, so what must never
 * stay on a host also needs a timer there.
 */
export interface CleanupStep extends Omit<StepDraft, 'needs'> {
  /** It runs only if this step was started. */
  readonly after: StepId;
  /** It does not run if this step has succeeded, which undoes the same. */
  readonly unless?: StepId;
  /** Nothing else ends it: a run that is cancelled still cleans up. */
  readonly timeoutSeconds: number;
  /** Whether a lost host is waited for. By default the step fails at once. */
  readonly awaitsHost?: true;
}

/** What an operation will do. */
export interface Intent {
  /** The reasons why it is not allowed; empty if it is. */
  readonly refused: readonly Problem[];
  /** What the user should know before it starts: its consequences, and what remains to be done by hand. */
  readonly warnings: readonly Problem[];
  readonly steps: readonly StepDraft[];
  /** Those of one host run in this order, also if an earlier one fails. */
  readonly cleanup?: readonly CleanupStep[];
  /** What is measured during the run. */
  readonly monitoring?: Monitoring;
  /** What the command line prints above the steps. */
  readonly notes?: (now: number) => readonly Words[];
  /** By default a backup is required if an irreversible step is still to be done. */
  readonly backup?: BackupPolicy;
  /** Nodes whose rows stay in the spec although they leave: other hosts take their places. */
  readonly replaced?: readonly string[];
  /** What the workspace notes before the first step, for a run that does not come to its end. */
  readonly begun?: (record: ClusterRecord) => ClusterRecord;
  /** What the workspace knows of the cluster once it is done; undefined where there is none any more. */
  readonly after: (record: ClusterRecord) => ClusterRecord | undefined;
}

/** Plans an operation on an existing cluster. It is pure: after an interruption it plans again, and the plan is compared with the hosts. */
export interface Planner<Request, Planned extends Intent = Intent> {
  /** Nodes that the operation is about, also if they are in the spec but not in the cluster. They must be reachable. */
  readonly alsoOn?: (request: Request) => readonly string[];
  /** Those of them that are in the cluster need not be reachable. */
  readonly nodesMayBeGone?: true;
  /** Its hosts may just be starting: those that do not answer yet are waited for. */
  readonly awaitsHosts?: true;
  /** It connects to the endpoint's own hosts too. */
  readonly needsEndpointHosts?: true;
  /** By default a worker whose answers are unusable counts as unreachable. */
  readonly failsOnFaultyWorker?: true;
  /** It also works on the remaining hosts of a cluster that was deleted. */
  readonly worksOnDeleted?: true;
  /** The disk space that it needs in the workspace, in bytes. */
  readonly workspaceBytes?: (cluster: FoundCluster) => number;
  /** Whether the plan still holds if the cluster has come into this allowed state since it was made. By default it does not. */
  readonly mayBecome?: (state: StateKind, request: Request) => boolean;
  /** What it needs beyond the observed state. Each host runs its queries in one round trip. */
  readonly queries?: (cluster: FoundCluster, request: Request) => readonly HostQuery[];
  readonly plan: (cluster: FoundCluster, request: Request, answerTo: AnswerTo) => Planned;
}

/** What a run is called, and its titles while it runs and at its end. */
export type Titles = Readonly<Record<'name' | 'running' | 'success' | 'failed', string>>;

/** What a successful run leaves. */
export interface Success {
  /** The workspace's directory with the kubeconfig. */
  readonly exports: string;
  readonly hasSkips: boolean;
}

/** What the workspace shows of an earlier run. */
export interface RunTraces {
  readonly hasChangedHosts: boolean;
  /** The nodes that are in the spec and have not joined yet. */
  readonly joining: readonly string[];
}

/** A kind of run. */
export interface Operation<Request> {
  readonly titles: Readonly<Record<Language, Titles>>;
  /** Other titles for some of its requests, by a name that `variantOf` gives. */
  readonly variants?: Readonly<Record<string, Readonly<Record<Language, Titles>>>>;
  readonly variantOf?: (request: Request) => string | undefined;
  readonly display?: RunDisplay;
  /** The states of the cluster in which it may start; absent if that depends on the spec. */
  readonly allowedIn?: readonly StateKind[];
  /** The kinds of steps that only this operation has. */
  readonly steps?: readonly StepKind[];
  /**
   * How long `resume` continues a run that did not succeed. By default `until-changed`: until another run has changed the cluster,
   * because a cluster that was started again must not be shut down. `until-used`: until any other run has succeeded. `until-done`:
   * whatever ran since. `always`: even after its success.
   */
  readonly resumable?: 'never' | 'until-used' | 'until-changed' | 'until-done' | 'always';
  /** It does not change the cluster. */
  readonly readOnly?: true;
  /** It only brings back what was there, so an earlier run can still be resumed after it. */
  readonly isTransparent?: true;
  /** What it restarts on its nodes. It is refused where the health check says that this would not come back. */
  readonly restarts?: 'hosts' | 'kubelets';
  /** After its success no earlier run can be resumed, because that would undo it. */
  readonly supersedesEarlierRuns?: true;
  /** A host that is lost during the run is waited for as long as a boot may take. */
  readonly rebootsHosts?: true;
  /** It can stop before any irreversible or gated step when a maintenance window ends. */
  readonly stopsAtWindowEnd?: true;
  /** The request's `cluster` must be the cluster's name, typed by the user. */
  readonly confirmByName?: {
    readonly prompt: (name: string) => Words;
    readonly mismatch: (typed: string, name: string) => Problem;
  };
  /** After its success the cluster runs what the request's bundle has. */
  readonly installsBundle?: true;
  /** After its success the cluster is down on purpose. */
  readonly shutsDown?: true;
  /** The UI gives it the draft's `merge` settings, which may hold corrections that cannot be applied first. */
  readonly usesDraftMerge?: true;
  /** The condition in which its run has left the cluster, unless a bundle was installed since. */
  readonly leaves?: (request: Request, run: RunTraces) => ClusterCondition | undefined;
  /** The backup that a request makes. */
  readonly backupName?: (request: Request) => string | undefined;
  /** Its runs have a report of their own (reports/run-reports.ts). */
  readonly hasReport?: true;
  /** Loads what turns events of its run into lines for the command line. */
  readonly eventFormatter?: () => Promise<(event: RunEvent, language: Language) => string | undefined>;
  /** The command line's last line after a success; by default "Done." */
  readonly done?: (request: Request, success: Success) => Words | undefined;
}

/** An operation whose plan follows from the observed cluster alone. It needs code in the engine only to extend a run (preparers.ts). */
export interface ClusterOperation<Request> extends Operation<Request> {
  readonly allowedIn: readonly StateKind[];
  /** Loaded on demand: the window needs every definition at its start, and no planner. */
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
