import type { EngineApi, Output } from '../../../shared/contract/engine-api.ts';
import type { recovery } from '../../../shared/contract/recovery.ts';
import { recoverFromDraft, syncFromCluster } from '../use-cases/recovery.ts';
import type { EngineState } from './engine-state.ts';
import { progressStream } from './feed.ts';
import { openClusterAccess, prepareConnections } from './operator.ts';

export const recoveryCalls = (engine: EngineState): Pick<EngineApi<AbortSignal>, keyof typeof recovery> => ({
  // rebuilds a lost workspace from its cluster; `copy` is a copy of the lost vault
  'recovery.start': ({ dir, copy }, signal) =>
    progressStream<Output<'recovery.start'>>(async (put, abort) => {
      const workspace = await engine.clusters.get(dir);
      const access = { workspace, ...(await prepareConnections(engine, workspace, put, abort)) };
      const { record, warnings } = await recoverFromDraft(access, copy, abort);
      await engine.clusters.reopen(dir);
      put({ type: 'recovered', name: record.spec.name, nodes: record.nodes.length, warnings: [...warnings] });
    }, signal),
  'recovery.sync': ({ dir }, signal) =>
    progressStream<Output<'recovery.sync'>>(async (put, abort) => {
      const synced = await syncFromCluster(await openClusterAccess(engine, dir, put, abort), abort);
      await engine.clusters.reopen(dir);
      put({ type: 'synced', synced });
    }, signal),
});
