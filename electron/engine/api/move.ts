import type { EngineApi, Output } from '../../../shared/contract/engine-api.ts';
import type { move } from '../../../shared/contract/move.ts';
import { withoutBackup } from '../../../shared/operations/requests.ts';
import { moveRequest } from '../use-cases/move.ts';
import { planRun } from '../use-cases/plans.ts';
import { readCurrentSpec } from '../workspace/current-spec.ts';
import { beginRun } from './begin-run.ts';
import type { EngineState } from './engine-state.ts';
import { progressStream } from './feed.ts';
import { openClusterAccess } from './operator.ts';
import { enqueuePreview } from './plans.ts';

/** The engine calls that preview and start a change of the nodes' IP addresses or the VIP (`barque move`). */
export const moveCalls = (engine: EngineState): Pick<EngineApi<AbortSignal>, keyof typeof move> => ({
  'move.preview': ({ dir, skipBackup, ...input }, signal) =>
    progressStream<Output<'move.preview'>>(
      (emit, abort) =>
        enqueuePreview(engine, dir, abort, async () => {
          const access = await openClusterAccess(engine, dir, emit, abort);
          const onUnusedLines = (lines: number[]) => emit({ type: 'unused', lines });
          const requested = await moveRequest(access, { ...input, onUnusedLines }, abort);
          const request = skipBackup ? withoutBackup(requested) : requested;
          emit({ type: 'request', request });
          const { steps, warnings, notes, impact } = await planRun(
            { ...access, request },
            { stage: (what) => emit({ type: 'doing', what }) },
            abort,
          );
          emit({ type: 'plan', steps, warnings: [...warnings], notes: [...notes], impact });
        }),
      signal,
    ),
  'move.begin': async ({ dir, request }) => {
    const workspace = await engine.clusters.get(dir);
    return beginRun(engine, workspace, { ...request, spec: await readCurrentSpec(workspace), skipped: [] });
  },
});
