import type { EngineApi, Output } from '../../../shared/contract/engine-api.ts';
import type { status } from '../../../shared/contract/status.ts';
import { differing } from '../../../shared/cluster/scan/scan.ts';
import { clusterObserver } from '../cluster/observer.ts';
import { Watch } from '../cluster/watch.ts';
import { scanNodes } from '../use-cases/scan.ts';
import { saveLastCheck } from '../workspace/last-check.ts';
import type { EngineState } from './engine-state.ts';
import { progressStream } from './feed.ts';
import { accessTo } from './operator.ts';
import { readNodeDetails, readServiceLog } from '../use-cases/node-details.ts';

type StatusItem = Output<'status.look'>;

export const statusCalls = (engine: EngineState): Pick<EngineApi<AbortSignal>, keyof typeof status> => {
  const watches = new Map<string, Watch<StatusItem>>();
  const startWatch = (dir: string) =>
    new Watch<StatusItem>(
      async (emit, signal) => {
        const { workspace, reach } = await accessTo(engine, dir, emit, signal);
        const observer = await clusterObserver(workspace, reach, () => engine.runs.of(workspace.dir) !== undefined);
        return {
          ...observer,
          look: async (abort) => {
            const current = await observer.look(abort);
            await saveLastCheck(workspace, current);
            return current;
          },
        };
      },
      (current) => ({ type: 'status', status: current }),
    );
  return {
    'status.look': ({ dir }, signal) =>
      progressStream<StatusItem>(async (put, abort) => {
        const existing = watches.get(dir);
        const watch = existing === undefined || existing.isOver ? startWatch(dir) : existing;
        watches.set(dir, watch);
        try {
          await watch.follow(put, abort);
        } finally {
          if (watch.isOver && watches.get(dir) === watch) watches.delete(dir);
        }
      }, signal),
    'status.node': ({ dir, node, via }, signal) =>
      progressStream<Output<'status.node'>>(async (put, abort) => {
        put({ type: 'details', details: await readNodeDetails(await accessTo(engine, dir, put, abort), node, via, abort) });
      }, signal),
    'status.log': ({ dir, node, service }, signal) =>
      progressStream<Output<'status.log'>>(async (put, abort) => {
        put({ type: 'log', lines: await readServiceLog(await accessTo(engine, dir, put, abort), node, service, abort) });
      }, signal),
    'status.scan': ({ dir }, signal) =>
      progressStream<Output<'status.scan'>>(async (put, abort) => {
        const { scan, unreachable } = await scanNodes(await accessTo(engine, dir, put, abort), abort);
        const { items, listeners } = scan;
        put({
          type: 'scan',
          all: items.length,
          recommended: items.filter(({ state }) => state === 'recommended').length,
          differing: differing(items).map((one) => ({ ...one, hosts: [...one.hosts] })),
          listeners,
          unreachable: [...unreachable],
        });
      }, signal),
  };
};
