import { setTimeout as sleep } from 'node:timers/promises';
import type { RestartedResource } from '../../../shared/plan/resources/restarted.ts';
import type { ResourceContext } from './context.ts';
import type { DiffInput, ReconcileState, SequentialHandler } from './kind.ts';
import { observeBatch } from './observe-batch.ts';
import {
  containerIdsQuery,
  isOlderThanFiles,
  killContainer,
  parseRunningContainers,
  containerStartsQuery,
} from './running-containers.ts';
import { queryKey, type Probes } from './probes.ts';
import type { HostLayout } from '../../../shared/model/host-layout.ts';

/** How long a container may take to exit after SIGKILL. */
const KILL_TIMEOUT_MS = 20_000;
const POLL_MS = 200;

/** What to read from the host: the output of these commands (`runs`), and the state of the watched file. */
const probesFor = ({ containers, watch }: RestartedResource, layout: HostLayout): Probes => ({
  runs: [...containers.map((name) => containerIdsQuery(layout, name)), containerStartsQuery(layout)],
  paths: [watch],
});

/** The ids of the containers that started before the watched file was last changed. */
function listOutdated({ containers, watch }: RestartedResource, current: DiffInput): string[] {
  const { layout } = current;
  const resultOf = (argv: readonly string[]) => current.observed.runs.get(queryKey(argv));
  return containers.flatMap((container) =>
    parseRunningContainers(resultOf(containerIdsQuery(layout, container).argv), resultOf(containerStartsQuery(layout).argv))
      .filter((running) => isOlderThanFiles(running, [watch], current))
      .map(({ id }) => id),
  );
}

/** Restarts the containers that started before the file `watch` was changed. As a `SequentialHandler`, it is reconciled on its own. */
export const restarted: SequentialHandler<RestartedResource> = {
  probes: probesFor,
  differences: (resource, current) =>
    listOutdated(resource, current).length === 0 ? [] : [{ aspect: 'containers', found: 'older', wanted: 'newer' }],
  watches: ({ watch }) => [watch],
  reconcile,
};

/** Stops the containers, with SIGKILL if they take too long. If any remain, the diff afterwards reports them. */
async function reconcile(resource: RestartedResource, context: ResourceContext, { current }: ReconcileState): Promise<DiffInput> {
  const { node, signal } = context;
  const { layout } = node;
  const { graceSeconds = 20 } = resource;
  const kill = (ids: readonly string[], signalName: 'SIGTERM' | 'SIGKILL') =>
    node.request(
      ids.map((id) => killContainer(layout, id, signalName)),
      signal,
    );
  await kill(listOutdated(resource, current), 'SIGTERM');
  for (const deadline = performance.now() + graceSeconds * 1000; ;) {
    const latest = { ...current, ...(await observeBatch([probesFor(resource, layout)], current.contents, context)) };
    const remaining = listOutdated(resource, latest);
    if (remaining.length === 0 || performance.now() > deadline + KILL_TIMEOUT_MS) return latest;
    if (performance.now() > deadline) await kill(remaining, 'SIGKILL');
    await sleep(node.speed.pauseMs(POLL_MS), undefined, { signal });
  }
}
