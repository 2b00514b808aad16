import { join } from 'node:path';
import { acceptanceOf } from '../../../shared/checks/accept.ts';
import type { Acceptance } from '../../../shared/draft/draft.ts';
import type { ClusterSpec } from '../../../shared/schema/cluster-spec.ts';
import { problem, ProblemError } from '../../../shared/problems/problem.ts';
import type { RunEvent } from '../../../shared/run/event.ts';
import type { Order } from './carry-out.ts';
import { carriedOut, type RunEnd } from './carried-out.ts';
import { openBundle } from '../bundle/bundle.ts';
import { unsignedAllowed } from '../bundle/signature/trust.ts';
import { changesOf, type Deployment, type Preparing, prepareDeployment } from './deployment.ts';
import { writeReport } from './hand-over.ts';
import { openFleet } from '../hosts/fleet.ts';
import { type Reaching, withVault } from '../hosts/reach.ts';
import { type Mask, maskProblem } from '../journal/mask.ts';
import { keepDeployOrder } from '../journal/keep-deploy-order.ts';
import { writeDurably } from '../files/durable-file.ts';
import { keepApplied } from '../workspace/keep-applied.ts';
import type { Workspace } from '../workspace/workspace.ts';
import { keepChecks } from '../journal/kept-checks.ts';

/** A deployment: the spec, the bundle, and how to connect. */
export interface Undertaking extends Reaching, Pick<Order, 'run' | 'pausing' | 'persistence' | 'skipped' | 'speed' | 'until'> {
  readonly workspace: Workspace;
  readonly spec: ClusterSpec;
  /** The text of the spec; it is stored in the workspace. */
  readonly yaml: string;
  /** The bundle's directory. */
  readonly bundle: string;
  readonly accepted: readonly Acceptance[];
  /** Whether to accept a bundle without a trusted signature. */
  readonly allowUnsigned?: boolean;
  /** `verify` only runs the tests and changes nothing. */
  readonly purpose: 'deploy' | 'verify';
}

/** Follows a run, and decides whether it starts. */
export interface Onlooker {
  readonly doing: (what: 'reach' | 'verify-bundle' | Preparing) => void;
  /**
   * Called when everything is planned and nothing is changed yet; returns whether to start. Not called if there is nothing to
   * change.
   */
  readonly begin: (deployment: Deployment) => Promise<boolean>;
  /** Called with the warnings and everything else that was decided. */
  readonly decided: (deployment: Deployment) => void;
  readonly event: (event: RunEvent) => void;
}

/**
 * Runs a deployment, from the first connection to the hand-over. The caller holds the workspace's lease. Returns `declined` if it
 * was not to start. A failure after the first step has started is part of the result. An earlier one is thrown, and then nothing
 * was changed on any host.
 * @throws {ProblemError} why it could not start; `run.not-finished` if an unfinished cluster should be verified
 */
export async function deploy(undertaking: Undertaking, onlooker: Onlooker, signal: AbortSignal): Promise<RunEnd | 'declined'> {
  return await withVault(undertaking.workspace, undertaking, () => deployWithVault(undertaking, onlooker, signal));
}

async function deployWithVault(undertaking: Undertaking, onlooker: Onlooker, signal: AbortSignal): Promise<RunEnd | 'declined'> {
  const { workspace, spec, yaml, reach, hide, who, run, purpose, pausing, persistence, skipped, speed } = undertaking;
  await keepDeployOrder(undertaking);
  const bundle = await openBundle(undertaking.bundle, signal);
  const unsigned = undertaking.allowUnsigned === true ? unsignedAllowed(who, bundle.digest) : [];
  const accepted = [...undertaking.accepted, ...unsigned];
  onlooker.doing('reach');
  const fleet = await openFleet(spec, reach, signal, 'whoever-answers');
  try {
    await keepDeployOrder({ ...undertaking, accepted }, bundle.digest);
    const deployment = await prepareDeployment(
      { workspace, spec, bundle, fleet, accepted, secrets: reach.secrets, conceal: undertaking.conceal },
      signal,
      onlooker.doing,
    );
    onlooker.decided(deployment);
    if (purpose === 'verify') refuseChanges(deployment);
    else if (changesOf(deployment).length > 0) {
      if (!(await onlooker.begin(deployment))) return 'declined';
      await keepApplied(workspace, yaml, { bundle: undertaking.bundle, accepted: [...undertaking.accepted] });
      await keepAcceptances(deployment, run, hide);
      onlooker.doing('verify-bundle');
    }
    await keepChecks(deployment, run, hide);
    const order = {
      run,
      who,
      hide,
      provePods: purpose === 'verify',
      persistence,
      skipped,
      speed,
      until: undertaking.until,
      ...(pausing === undefined ? {} : { pausing }),
    };
    const end = await carriedOut(deployment, order, onlooker.event, signal);
    return end.outcome === 'success' ? await reported(deployment, end, signal) : end;
  } finally {
    await fleet.close();
    await bundle.close();
  }
}

/** Writes the report about a run that has ended. If that fails, it is reported, because the operator needs the report. */
async function reported({ workspace, spec }: Deployment, end: RunEnd, signal: AbortSignal): Promise<RunEnd> {
  try {
    await writeReport(workspace, spec, signal);
    return end;
  } catch (error) {
    if (!(error instanceof ProblemError)) throw error;
    return { ...end, outcome: 'failed', problems: error.problems };
  }
}

/** Stores the findings beside the journal, with who accepted them and why, for the report. */
async function keepAcceptances({ workspace, warnings, accepted }: Deployment, run: string, hide: Mask): Promise<void> {
  const taken = warnings.flatMap((finding) => {
    const acceptance = acceptanceOf(finding, accepted);
    return finding.severity === 'blocker' && acceptance
      ? [{ acceptance, finding: { ...finding, problem: maskProblem(finding.problem, hide) } }]
      : [];
  });
  if (taken.length === 0) return;
  await writeDurably(join(workspace.dir, 'runs', run, 'accepted.json'), `${JSON.stringify(taken, undefined, 2)}\n`, 0o600);
}

/** @throws {ProblemError} `run.not-finished` if a host differs from the plan */
function refuseChanges(deployment: Deployment): void {
  const steps = changesOf(deployment).map((step) => step.id);
  if (steps.length > 0) throw new ProblemError(problem('run.not-finished', { steps }));
}
