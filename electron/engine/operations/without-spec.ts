import type { Step } from '../../../shared/plan/plan.ts';
import { noBundle } from '../bundle/no-bundle.ts';
import type { ResourceContext } from '../resources/context.ts';
import { createContextFactory, diffPlan, type PlannedRun, type RunExtension } from './deployment.ts';
import type { RunContext } from './prepared-run.ts';

interface PlannedSteps extends Pick<PlannedRun, 'fleet'> {
  readonly steps: Step[];
  /** The cluster's version. */
  readonly kubernetes: string;
  /** Its handlers do the steps' tasks, also those of the clean-up. */
  readonly extension: RunExtension;
  readonly blobs?: ResourceContext['blobs'];
  readonly saveBackup?: ResourceContext['saveBackup'];
}

const noKeys = (): never => {
  throw new Error('a run without a spec uses no key of the workspace');
};

/** Diffs the steps of a run that needs no spec against the hosts. */
export async function diffWithoutSpec(
  { workspace, stage }: RunContext,
  { fleet, steps, kubernetes, extension, blobs = noBundle, saveBackup }: PlannedSteps,
  signal: AbortSignal,
): Promise<Omit<PlannedRun, 'warnings'>> {
  stage('compare');
  const baseContextOf = createContextFactory({ fleet, bundle: blobs }, workspace.cluster.uid, { pki: noKeys }, saveBackup);
  const contextOf: PlannedRun['contextOf'] = (...args) => ({ ...baseContextOf(...args), handlers: extension.handlers });
  const plan = { cluster: workspace.cluster.name, kubernetes, steps };
  return { workspace, fleet, plan, extension, contextOf, diffs: await diffPlan(plan, contextOf, signal) };
}
