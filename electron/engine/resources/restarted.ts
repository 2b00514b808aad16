import { setTimeout as sleep } from 'node:timers/promises';
import type { RestartedResource } from '../../../shared/plan/resources/restarted.ts';
import { run } from '../node/verbs.ts';
import type { ResourceContext } from './context.ts';
import type { Known, Now, SlowKind } from './kind.ts';
import { look } from './look.ts';
import { stateOf } from './path-state.ts';
import { ctr, idsQuestion, runningOf, startsQuestion } from './running-containers.ts';
import { questionKey, type Wants } from './seen.ts';

/** How long containers may take to end by themselves, in ms. */
const GRACE = 20_000;

const wantsOf = ({ containers, watch }: RestartedResource): Wants => ({
  runs: [...containers.map(idsQuestion), startsQuestion],
  paths: [watch],
});

/** The ids of the containers that started before the file was changed. */
function olderOf({ containers, watch }: RestartedResource, known: Known): string[] {
  const state = stateOf(known, watch);
  const changed = state.type === 'missing' ? Infinity : state.changed;
  const answerTo = (argv: readonly string[]) => known.seen.runs.get(questionKey(argv));
  return containers.flatMap((one) =>
    runningOf(answerTo(idsQuestion(one).argv), answerTo(startsQuestion.argv))
      .filter(({ started }) => started < changed)
      .map(({ id }) => id),
  );
}

export const restarted: SlowKind<RestartedResource> = {
  wants: wantsOf,
  differences: (resource, known) =>
    olderOf(resource, known).length === 0 ? [] : [{ aspect: 'containers', found: 'older', wanted: 'newer' }],
  watches: ({ watch }) => [watch],
  bring,
};

/** Ends the containers, by force if they take too long. If any remain, the comparison afterwards reports them. */
async function bring(resource: RestartedResource, context: ResourceContext, { known }: Now): Promise<Known> {
  const { node, signal } = context;
  const kill = (ids: readonly string[], how: 'SIGTERM' | 'SIGKILL') =>
    node.ask(
      ids.map((id) => run(10, ctr('tasks', 'kill', '--signal', how, id))),
      signal,
    );
  await kill(olderOf(resource, known), 'SIGTERM');
  for (const deadline = performance.now() + GRACE; ;) {
    const now = await look([wantsOf(resource)], known.contents, context);
    const left = olderOf(resource, now);
    if (left.length === 0 || performance.now() > deadline + GRACE) return now;
    if (performance.now() > deadline) await kill(left, 'SIGKILL');
    await sleep(500, undefined, { signal });
  }
}
