import type { EngineApi } from '../../../shared/contract/engine-api.ts';
import type { OperationPreview, operations } from '../../../shared/contract/operations.ts';
import { operationOf } from '../../../shared/operations/operations.ts';
import { withFleet } from '../hosts/fleet.ts';
import { withVault } from '../hosts/reach.ts';
import { reachableSpec } from '../operations/found-cluster.ts';
import { prepareOperation } from '../operations/operate.ts';
import { plannedSteps } from '../operations/planned-steps.ts';
import { presentSpec } from '../workspace/present-spec.ts';
import { specIn } from '../workspace/spec-text.ts';
import { beginRun } from './begin-run.ts';
import type { EngineState } from './engine-state.ts';
import { telling } from './feed.ts';
import { reachBy } from './operator.ts';

export const operationCalls = (engine: EngineState): Pick<EngineApi<AbortSignal>, keyof typeof operations> => {
  const { clusters } = engine;
  return {
    'operations.preview': ({ dir, order }, signal) =>
      telling<OperationPreview>(async (put, abort) => {
        const workspace = await clusters.of(dir);
        const also = operationOf(order).alsoOn?.(order);
        const spec = await reachableSpec(workspace, specIn(await presentSpec(workspace, also)), also);
        const reaching = await reachBy(engine, workspace, put, abort);
        await withVault(workspace, reaching, async () => {
          put({ type: 'doing', what: 'reach' });
          const { reach } = reaching;
          await withFleet(spec, reach, abort, async (fleet) => {
            const deployment = await prepareOperation({ workspace, spec, fleet, order, reach }, abort, (what) =>
              put({ type: 'doing', what }),
            );
            put({ type: 'plan', steps: await plannedSteps(deployment, abort), warnings: [...deployment.warnings] });
          });
        });
      }, signal),
    'operations.begin': async ({ dir, order }) => {
      const workspace = await clusters.of(dir);
      const spec = await presentSpec(workspace, operationOf(order).alsoOn?.(order));
      return beginRun(engine, workspace, { ...order, spec, skipped: [] });
    },
  };
};
