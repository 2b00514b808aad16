import { setTimeout as sleep } from 'node:timers/promises';
import type { RestartedResource } from '../../../shared/plan/resources/restarted.ts';
import { run } from '../node/verbs.ts';
import type { ResourceContext } from './context.ts';
import type { DiffInput, ReconcileState, SlowKind } from './kind.ts';
import { look } from './observe-batch.ts';
import { stateOf } from './path-state.ts';
import { idsQuery, runningOf, startsQuery } from './running-containers.ts';
import { queryKey, type Probes } from './seen.ts';
import { type HostLayout, ctr } from '../../../shared/model/host-layout.ts';

/** How long containers may take to exit after SIGTERM. */
const GRACE_MS = 20_000;

const probesFor = ({ containers, watch }: RestartedResource, layout: HostLayout): Probes => ({
  runs: [...containers.map((name) => idsQuery(layout, name)), startsQuery(layout)],
  paths: [watch],
});

/** The ids of the containers that started before the file was changed. */
function listOutdated({ containers, watch }: RestartedResource, current: DiffInput): string[] {
  const { layout } = current;
  const state = stateOf(current, watch);
  const changed = state.type === 'missing' ? Infinity : state.changed;
  const resultOf = (argv: readonly string[]) => current.seen.runs.get(queryKey(argv));
  return containers.flatMap((container) =>
    runningOf(resultOf(idsQuery(layout, container).argv), resultOf(startsQuery(layout).argv))
      .filter(({ started }) => started < changed)
      .map(({ id }) => id),
  );
}

export const restarted: SlowKind<RestartedResource> = {
  wants: probesFor,
  differences: (resource, current) =>
    listOutdated(resource, current).length === 0 ? [] : [{ aspect: 'containers', found: 'older', wanted: 'newer' }],
  watches: ({ watch }) => [watch],
  reconcile,
};

/** Stops the containers, with SIGKILL if they take too long. If any remain, the diff afterwards reports them. */
async function reconcile(
  resource: RestartedResource,
  context: ResourceContext,
  { known: current }: ReconcileState,
): Promise<DiffInput> {
  const { node, signal } = context;
  const { layout } = node;
  const kill = (ids: readonly string[], signalName: 'SIGTERM' | 'SIGKILL') =>
    node.ask(
      ids.map((id) => run(10, ctr(layout, 'tasks', 'kill', '--signal', signalName, id))),
      signal,
    );
  await kill(listOutdated(resource, current), 'SIGTERM');
  for (const deadline = performance.now() + GRACE_MS; ;) {
    const latest = await look([probesFor(resource, layout)], current.contents, context);
    const remaining = listOutdated(resource, latest);
    if (remaining.length === 0 || performance.now() > deadline + GRACE_MS) return latest;
    if (performance.now() > deadline) await kill(remaining, 'SIGKILL');
    await sleep(500, undefined, { signal });
  }
}
