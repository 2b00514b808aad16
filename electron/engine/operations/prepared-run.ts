import type { Finding } from '../../../shared/preflight/check.ts';
import type { Acceptance } from '../../../shared/spec/draft/draft.ts';
import type { Language, LocalizedText } from '../../../shared/model/language.ts';
import { changeList } from '../../../shared/operations/summary.ts';
import type { Problem } from '../../../shared/problems/problem.ts';
import type { ClusterSpec } from '../../../shared/spec/cluster-spec.ts';
import type { Bundle } from '../bundle/bundle.ts';
import type { ConnectOptions, Fleet } from '../hosts/fleet.ts';
import type { ConnectionContext } from '../hosts/connection-context.ts';
import type { Workspace } from '../workspace/workspace.ts';
import { type AnyRun, type Deployment, listChangingSteps, type PreparationStage, type RunWithoutSpec } from './deployment.ts';
import type { AnyRequest } from '../../../shared/operations/requests.ts';

/** The context in which an operation is planned. */
export interface RunContext extends ConnectionContext {
  readonly workspace: Workspace;
  /** Reports the stage that the preparation has reached; `reach` is connecting to the hosts. */
  readonly stage: (stage: 'reach' | PreparationStage) => void;
  /** Has the runner close these connections after the run. */
  readonly closeAfterRun: (fleet: Pick<Fleet, 'close'>) => void;
}

/** The context for a cluster that has a spec. */
export interface PrepareContext extends RunContext {
  readonly spec: ClusterSpec;
  /** The spec's text. */
  readonly yaml: string;
  /** The bundle that the request names; `noBundle` if it names none. */
  readonly bundle: Bundle;
  /** The accepted blockers, with those that `--allow-unsigned` adds. */
  readonly accepted: readonly Acceptance[];
  /** Connects to the reachable hosts of a spec. The runner closes the connections. */
  readonly connect: (
    spec: ClusterSpec,
    options?: { readonly awaitsHosts?: true | undefined; readonly hostKeys?: ConnectOptions['hostKeys'] },
  ) => Promise<Fleet>;
  /** Reports the blockers that were not accepted, before their problems are thrown. */
  readonly blocked: (blockers: readonly Finding[]) => void;
}

/** An operation that was planned and diffed against the hosts. Nothing on them is changed yet. */
export interface PreparedRun<Run extends AnyRun = Deployment> {
  readonly deployment: Run;
  /** Whether the run needs confirmation, starts without it because it only tests, or has no steps. */
  readonly start: 'if-confirmed' | 'immediately' | 'never';
  /** What the run will do, as lines for the confirmation prompt. */
  readonly summary: (language: Language) => readonly string[];
  /** The operation's notes on its plan. The summary begins with them. */
  readonly notes?: readonly LocalizedText[];
  /** Why hosts are left out, where a warning is not enough. */
  readonly excludedHostProblems?: readonly Problem[];
  /** Set if the operation does what it can: the warnings that name what it leaves undone. Any of them makes the run incomplete. */
  readonly leftOut?: readonly Problem[];
  /** Whether the pod network test runs even if nothing was changed. */
  readonly forcePodNetworkTest?: true;
  /** Whether `beforeStart` puts secrets into the vault. */
  readonly storesSecrets?: boolean;
  /** Changes the workspace once it is certain that the run starts. */
  readonly beforeStart?: (run: string) => Promise<void>;
  /**
   * Changes the workspace after the run has succeeded and its journal is closed.
   * @param run `wasNoOp` if every step was satisfied without waiting
   */
  readonly afterSuccess?: (run: { readonly wasNoOp: boolean }) => Promise<void>;
}

/** A run with its usual summary: the notes, and then each step that makes a change. */
export const withSummary = <Run extends AnyRun>(
  deployment: Run,
  notes: readonly LocalizedText[],
): Pick<PreparedRun<Run>, 'deployment' | 'notes' | 'summary'> => ({
  deployment,
  notes,
  summary: (language) => [...notes.map((note) => note[language]), ...changeList(listChangingSteps(deployment), language)],
});

/** Plans an operation. @throws {ProblemError} if it is refused */
export type Prepare<Request, Run extends AnyRun = Deployment> = (
  request: Request,
  context: PrepareContext,
  signal: AbortSignal,
) => Promise<PreparedRun<Run>>;

/** Finds the hosts of a cluster without a spec, and plans an operation on them. @throws {ProblemError} if it is refused */
export type PrepareWithoutSpec = (
  request: AnyRequest,
  context: RunContext,
  signal: AbortSignal,
) => Promise<PreparedRun<RunWithoutSpec>>;
