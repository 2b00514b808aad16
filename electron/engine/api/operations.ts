import type { EngineApi } from '../../../shared/contract/engine-api.ts';
import type { OperationPreview, operations } from '../../../shared/contract/operations.ts';
import { clusterOperationOf, type OperationRequest } from '../../../shared/operations/requests.ts';
import { planRun } from '../use-cases/plans.ts';
import { presentSpec } from '../workspace/present-spec.ts';
import { specIn } from '../workspace/spec-text.ts';
import type { Workspace } from '../workspace/workspace.ts';
import { beginRun } from './begin-run.ts';
import type { EngineState } from './engine-state.ts';
import { progressStream } from './feed.ts';
import { reachBy } from './operator.ts';

/** The text of the applied spec, with the rows of the draft that a request is about. */
const specFor = async (workspace: Workspace, request: OperationRequest): Promise<string> =>
  presentSpec(workspace, (await clusterOperationOf(request).planner()).alsoOn?.(request));

export const operationCalls = (engine: EngineState): Pick<EngineApi<AbortSignal>, keyof typeof operations> => ({
  'operations.preview': ({ dir, order: request }, signal) =>
    progressStream<OperationPreview>(async (put, abort) => {
      const workspace = await engine.clusters.of(dir);
      const yaml = await specFor(workspace, request);
      const options = { ...(await reachBy(engine, workspace, put, abort)), workspace, spec: specIn(yaml), yaml, request };
      const { steps, warnings, notes } = await planRun(options, { stage: (what) => put({ type: 'doing', what }) }, abort);
      put({ type: 'plan', steps, warnings: [...warnings], notes: [...notes] });
    }, signal),
  'operations.begin': async ({ dir, order: request }) => {
    const workspace = await engine.clusters.of(dir);
    return beginRun(engine, workspace, { ...request, spec: await specFor(workspace, request), skipped: [] });
  },
});
