import { setTimeout as sleep } from 'node:timers/promises';
import { unmet } from '../../../shared/problems/unmet.ts';
import type { NoContainersResource } from '../../../shared/plan/resources/no-containers.ts';
import { waitingFor } from '../../../shared/operations/run/waiting.ts';
import { run } from '../node/verbs.ts';
import { type StopPolicy, stopPolicyOf } from './container-ending.ts';
import type { ResourceContext } from './context.ts';
import type { DiffInput, ReconcileState, SlowKind } from './kind.ts';
import { look } from './observe-batch.ts';
import { idsQuery, runningOf, startsQuery } from './running-containers.ts';
import { type ResourceQuery, queryKey, type Probes } from './seen.ts';
import { type HostLayout, ctr } from '../../../shared/model/host-layout.ts';

/** How long a container may be there after it was ended by force, in ms: one that waits for a lost disk or share never ends. */
const FORCE = 30_000;

const probesOf = ({ but }: NoContainersResource, layout: HostLayout): Probes => ({
  runs: [...[{}, ...but].map((name) => idsQuery(layout, name)), startsQuery(layout)],
});

/** The ids of what runs and should not; undefined where containerd does not tell. */
function runningIn({ but }: NoContainersResource, { layout, seen }: DiffInput): string[] | undefined {
  const answerTo = ({ argv }: ResourceQuery) => seen.runs.get(queryKey(argv));
  const starts = answerTo(startsQuery(layout));
  const lists = [{}, ...but].map((name) => answerTo(idsQuery(layout, name)));
  // `find` ends with 1 where nothing has run since the host started
  if (starts === undefined || starts.status > 1 || lists.some((ids) => ids?.status !== 0)) return undefined;
  const [all = [], ...spared] = lists.map((ids) => runningOf(ids, starts).map(({ id }) => id));
  return all.filter((id) => !spared.flat().includes(id));
}

export const noContainers: SlowKind<NoContainersResource> = {
  wants: probesOf,
  differences: (resource, known) => {
    const running = runningIn(resource, known);
    if (running?.length === 0) return [];
    return [{ aspect: 'containers', found: running?.length.toString() ?? 'not known', wanted: 'none' }];
  },
  reconcile,
};

interface Told extends StopPolicy {
  readonly id: string;
  /** Until when it may take by itself, by this machine's clock. */
  readonly until: number;
}

/** Ends them; what is left of them is told by whoever diffs what was seen last. */
async function reconcile(
  resource: NoContainersResource,
  context: ResourceContext,
  { known }: ReconcileState,
): Promise<DiffInput> {
  const { node, signal, emit } = context;
  const { layout } = node;
  const kill = (id: string, how: string) => run(10, ctr(layout, 'tasks', 'kill', '--signal', how, id));
  const told = new Map<string, Told>();
  let waits = '';
  for (let now = known; ; now = await look([probesOf(resource, layout)], known.contents, context)) {
    const running = runningIn(resource, now) ?? [];
    const untold = running.filter((id) => !told.has(id));
    const infos = await node.ask(
      untold.map((id) => run(10, ctr(layout, 'containers', 'info', id))),
      signal,
    );
    const at = performance.now();
    untold.forEach((id, i) => {
      const ending = stopPolicyOf(id, infos[i]?.output ?? '');
      told.set(id, { id, ...ending, until: at + ending.seconds * 1000 });
    });
    const left = running.flatMap((id) => told.get(id) ?? []);
    if (left.every(({ until }) => at > until + FORCE)) return now;
    await node.ask(
      left.flatMap(({ id, until, signal: own }) => {
        if (at > until) return [kill(id, 'SIGKILL')];
        return untold.includes(id) ? [kill(id, own)] : [];
      }),
      signal,
    );
    const what = waitingFor(left.map(({ name }) => unmet('still-runs', name)));
    if (what !== waits) emit({ type: 'step-waiting', what });
    waits = what;
    await sleep(500, undefined, { signal });
  }
}
