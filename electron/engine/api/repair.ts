import type { EngineApi } from '../../../shared/contract/engine-api.ts';
import type { OperationPreview } from '../../../shared/contract/operations.ts';
import type { repair } from '../../../shared/contract/repair.ts';
import { planRun } from '../use-cases/plans.ts';
import { repairRequest } from '../use-cases/run-requests.ts';
import { readCurrentSpec } from '../workspace/current-spec.ts';
import { beginRun } from './begin-run.ts';
import type { EngineState } from './engine-state.ts';
import { progressStream } from './feed.ts';
import { openClusterAccess } from './operator.ts';
import { enqueuePreview } from './plans.ts';

/** The engine calls that preview and start a repair, which restores missing files and stopped services on the nodes. */
export const repairCalls = (engine: EngineState): Pick<EngineApi<AbortSignal>, keyof typeof repair> => ({
  'repair.preview': ({ dir, discardEdits }, signal) =>
    progressStream<OperationPreview>(
      (emit, abort) =>
        enqueuePreview(engine, dir, abort, async () => {
          const access = await openClusterAccess(engine, dir, emit, abort);
          const options = { ...access, request: await repairRequest(access.workspace, { discardEdits }) };
          // `doing` reports the current planning stage
          const { steps, warnings, notes, impact } = await planRun(
            options,
            { stage: (what) => emit({ type: 'doing', what }) },
            abort,
          );
          emit({ type: 'plan', steps, warnings: [...warnings], notes: [...notes], impact });
        }),
      signal,
    ),
  'repair.begin': async ({ dir, discardEdits }) => {
    const workspace = await engine.clusters.get(dir);
    const request = await repairRequest(workspace, { discardEdits });
    return beginRun(engine, workspace, { ...request, spec: await readCurrentSpec(workspace), skipped: [] });
  },
});
