import type { Finding } from '../../../shared/preflight/check.ts';
import type { Acceptance } from '../../../shared/spec/draft/draft.ts';
import type { Language, Words } from '../../../shared/model/language.ts';
import type { Problem } from '../../../shared/problems/problem.ts';
import type { ClusterSpec } from '../../../shared/spec/cluster-spec.ts';
import type { Bundle } from '../bundle/bundle.ts';
import type { Fleet } from '../hosts/fleet.ts';
import type { Reaching } from '../hosts/reach.ts';
import type { Workspace } from '../workspace/workspace.ts';
import type { Deployment, PreparationStage } from './deployment.ts';

/** What the runner gives an operation to plan with. */
export interface PrepareContext extends Reaching {
  readonly workspace: Workspace;
  readonly spec: ClusterSpec;
  /** The spec's text. */
  readonly yaml: string;
  /** The bundle that the request names; `noBundle` if it names none. */
  readonly bundle: Bundle;
  /** The accepted blockers, with those that `--allow-unsigned` adds. */
  readonly accepted: readonly Acceptance[];
  /** Connects to those hosts of a spec that answer. The runner disconnects. */
  readonly connect: (spec: ClusterSpec, options?: { readonly awaitsHosts?: true | undefined }) => Promise<Fleet>;
  readonly stage: (stage: PreparationStage) => void;
  /** Reports the blockers that were not accepted, before their problems are thrown. */
  readonly blocked: (blockers: readonly Finding[]) => void;
}

/** An operation that was planned and compared with the hosts. Nothing is changed on them yet. */
export interface PreparedRun {
  readonly deployment: Deployment;
  /** Whether it needs the operator's consent, runs without it because it only tests, or has no steps to run. */
  readonly start: 'if-confirmed' | 'unasked' | 'never';
  /** What it will do, in lines for the operator who confirms it. */
  readonly summary: (language: Language) => readonly string[];
  /** What the operation says of its plan. The summary begins with it. */
  readonly notes?: readonly Words[];
  /** Why hosts are left out, if that is more than a warning. */
  readonly leftOut?: readonly Problem[];
  /** Whether the test of the pod network runs even if nothing was changed. */
  readonly provePods?: true;
  /** Changes the workspace once it is certain that the run starts. */
  readonly beforeStart?: (run: string) => Promise<void>;
  /** Changes the workspace after the run has succeeded and its journal is closed. */
  readonly afterSuccess?: () => Promise<void>;
}

/** Plans an operation. @throws {ProblemError} why it is not allowed */
export type Prepare<Request> = (request: Request, context: PrepareContext, signal: AbortSignal) => Promise<PreparedRun>;
