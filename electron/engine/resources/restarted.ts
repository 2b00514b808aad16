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

/** How long containers may take to end by themselves, in ms. */
const GRACE = 20_000;

const probesOf = ({ containers, watch }: RestartedResource, layout: HostLayout): Probes => ({
  runs: [...containers.map((name) => idsQuery(layout, name)), startsQuery(layout)],
  paths: [watch],
});

/** The ids of the containers that started before the file was changed. */
function olderOf({ containers, watch }: RestartedResource, known: DiffInput): string[] {
  const { layout } = known;
  const state = stateOf(known, watch);
  const changed = state.type === 'missing' ? Infinity : state.changed;
  const answerTo = (argv: readonly string[]) => known.seen.runs.get(queryKey(argv));
  return containers.flatMap((one) =>
    runningOf(answerTo(idsQuery(layout, one).argv), answerTo(startsQuery(layout).argv))
      .filter(({ started }) => started < changed)
      .map(({ id }) => id),
  );
}

export const restarted: SlowKind<RestartedResource> = {
  wants: probesOf,
  differences: (resource, known) =>
    olderOf(resource, known).length === 0 ? [] : [{ aspect: 'containers', found: 'older', wanted: 'newer' }],
  watches: ({ watch }) => [watch],
  reconcile,
};

/** Ends the containers, by force if they take too long. If any remain, the comparison afterwards reports them. */
async function reconcile(resource: RestartedResource, context: ResourceContext, { known }: ReconcileState): Promise<DiffInput> {
  const { node, signal } = context;
  const { layout } = node;
  const kill = (ids: readonly string[], how: 'SIGTERM' | 'SIGKILL') =>
    node.ask(
      ids.map((id) => run(10, ctr(layout, 'tasks', 'kill', '--signal', how, id))),
      signal,
    );
  await kill(olderOf(resource, known), 'SIGTERM');
  for (const deadline = performance.now() + GRACE; ;) {
    const now = await look([probesOf(resource, layout)], known.contents, context);
    const left = olderOf(resource, now);
    if (left.length === 0 || performance.now() > deadline + GRACE) return now;
    if (performance.now() > deadline) await kill(left, 'SIGKILL');
    await sleep(500, undefined, { signal });
  }
}
