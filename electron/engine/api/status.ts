import type { EngineApi, Output } from '../../../shared/contract/engine-api.ts';
import type { status } from '../../../shared/contract/status.ts';
import { differing } from '../../../shared/scan/scan.ts';
import { eyesOn } from '../cluster/eyes.ts';
import { Watch } from '../cluster/watch.ts';
import { withFleet } from '../hosts/fleet.ts';
import { reachableSpec } from '../operations/found-cluster.ts';
import { scanCluster } from '../scan/scan-cluster.ts';
import { keepScan } from '../workspace/kept-scan.ts';
import { presentSpec } from '../workspace/present-spec.ts';
import { specIn } from '../workspace/spec-text.ts';
import type { EngineState } from './engine-state.ts';
import { telling } from './feed.ts';
import { reachBy } from './operator.ts';

type Seen = Output<'status.look'>;

export const statusCalls = (engine: EngineState): Pick<EngineApi<AbortSignal>, keyof typeof status> => {
  const watches = new Map<string, Watch<Seen>>();
  const begin = (dir: string) =>
    new Watch<Seen>(
      async (tell, signal) => {
        const workspace = await engine.clusters.of(dir);
        // there is no status without a valid spec, and nothing is asked for one
        specIn(await presentSpec(workspace));
        const { reach } = await reachBy(engine, workspace, tell, signal);
        return eyesOn(workspace, reach, () => engine.runs.of(workspace.dir) !== undefined);
      },
      (seen) => ({ type: 'status', status: seen }),
    );
  return {
    'status.look': ({ dir }, signal) =>
      telling<Seen>(async (put, abort) => {
        const known = watches.get(dir);
        const watch = known === undefined || known.isOver ? begin(dir) : known;
        watches.set(dir, watch);
        try {
          await watch.follow(put, abort);
        } finally {
          if (watch.isOver && watches.get(dir) === watch) watches.delete(dir);
        }
      }, signal),
    'status.scan': ({ dir }, signal) =>
      telling<Output<'status.scan'>>(async (put, abort) => {
        const workspace = await engine.clusters.of(dir);
        const spec = await reachableSpec(workspace, specIn(await presentSpec(workspace)));
        const { reach } = await reachBy(engine, workspace, put, abort);
        await withFleet(spec, reach, abort, async (fleet) => {
          const found = await scanCluster(spec, fleet, abort);
          const { items, listeners } = found;
          if (items.length > 0) await keepScan(workspace.dir, found);
          put({
            type: 'scan',
            all: items.length,
            recommended: items.filter(({ state }) => state === 'recommended').length,
            differing: differing(items).map((one) => ({ ...one, hosts: [...one.hosts] })),
            listeners,
            unreachable: [...fleet.unreachable],
          });
        });
      }, signal),
  };
};
