import type { EngineApi, Output } from '../../../shared/contract/engine-api.ts';
import type { support } from '../../../shared/contract/support.ts';
import { createSupportBundle, optionalSpec } from '../use-cases/support.ts';
import { readCurrentSpec } from '../workspace/current-spec.ts';
import type { EngineState } from './engine-state.ts';
import { progressStream } from './feed.ts';
import { prepareConnections } from './operator.ts';

type SupportItem = Output<'support.make'>;

export const supportCalls = (engine: EngineState): Pick<EngineApi<AbortSignal>, keyof typeof support> => ({
  // creates a support bundle; the final `made` item has its path and size
  'support.make': ({ dir, hideAddresses }, signal) =>
    progressStream<SupportItem>(async (emit, abort) => {
      const workspace = await engine.clusters.get(dir);
      const spec = await optionalSpec(readCurrentSpec(workspace));
      const { connectOptions } = await prepareConnections(engine, workspace, emit, abort);
      const bundle = await createSupportBundle(
        { workspace, spec, connectOptions },
        { hideAddresses, version: engine.version },
        abort,
      );
      emit({ type: 'made', ...bundle, unreachable: [...bundle.unreachable] });
    }, signal),
});
