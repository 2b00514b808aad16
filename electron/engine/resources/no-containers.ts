import { setTimeout as sleep } from 'node:timers/promises';
import { unmet } from '../../../shared/problems/unmet.ts';
import type { NoContainersResource } from '../../../shared/plan/resources/no-containers.ts';
import { waitingFor } from '../../../shared/operations/run/waiting.ts';
import { run } from '../node/verbs.ts';
import { type StopPolicy, parseStopPolicy } from './stop-policy.ts';
import type { ResourceContext } from './context.ts';
import type { DiffInput, ReconcileState, SequentialHandler } from './kind.ts';
import { observeBatch } from './observe-batch.ts';
import { containerIdsQuery, killContainer, parseRunningContainers, containerStartsQuery } from './running-containers.ts';
import { type ResourceQuery, queryKey, type Probes } from './probes.ts';
import { type HostLayout, ctr } from '../../../shared/model/host-layout.ts';

/** How long to wait for a container after SIGKILL: one that is blocked on a lost disk or share never exits. */
const KILL_TIMEOUT_MS = 30_000;

/** The commands that observe the host: the ids of all containers and of the excluded ones, and the start times. */
const probesFor = ({ but: excluded }: NoContainersResource, layout: HostLayout): Probes => ({
  runs: [...[{}, ...excluded].map((name) => containerIdsQuery(layout, name)), containerStartsQuery(layout)],
});

/** Lists the ids of the containers that run but should not; undefined if containerd cannot list them. */
function listUnwanted({ but: excluded }: NoContainersResource, { layout, observed }: DiffInput): string[] | undefined {
  const resultOf = ({ argv }: ResourceQuery) => observed.runs.get(queryKey(argv));
  const starts = resultOf(containerStartsQuery(layout));
  const lists = [{}, ...excluded].map((name) => resultOf(containerIdsQuery(layout, name)));
  // `find` exits with 1 if no container has run since boot
  if (starts === undefined || starts.status > 1 || lists.some((ids) => ids?.status !== 0)) return undefined;
  const [all = [], ...excludedIds] = lists.map((ids) => parseRunningContainers(ids, starts).map(({ id }) => id));
  return all.filter((id) => !excludedIds.flat().includes(id));
}

/** Stops all Kubernetes containers on a host, except the excluded ones. */
export const noContainers: SequentialHandler<NoContainersResource> = {
  probes: probesFor,
  differences: (resource, current) => {
    const running = listUnwanted(resource, current);
    if (running?.length === 0) return [];
    return [{ aspect: 'containers', found: running?.length.toString() ?? 'not known', wanted: 'none' }];
  },
  reconcile,
};

interface StoppingContainer extends StopPolicy {
  readonly id: string;
  /** When its grace period ends, by the clock of the operator's machine. */
  readonly graceDeadline: number;
}

/** Stops the containers. If any remain, the diff of the last observation reports them. */
async function reconcile(
  resource: NoContainersResource,
  context: ResourceContext,
  { current }: ReconcileState,
): Promise<DiffInput> {
  const { node, signal, emit } = context;
  const { layout } = node;
  const kill = (id: string, signalName: string) => killContainer(layout, id, signalName);
  const stopping = new Map<string, StoppingContainer>();
  let lastReported = '';
  for (let latest = current; ; latest = await observeBatch([probesFor(resource, layout)], current.contents, context)) {
    const running = listUnwanted(resource, latest) ?? [];
    const unsignalled = running.filter((id) => !stopping.has(id));
    const infos = await node.request(
      unsignalled.map((id) => run(10, ctr(layout, 'containers', 'info', id))),
      signal,
    );
    const now = performance.now();
    unsignalled.forEach((id, i) => {
      const policy = parseStopPolicy(id, infos[i]?.output ?? '');
      stopping.set(id, { id, ...policy, graceDeadline: now + policy.seconds * 1000 });
    });
    const remaining = running.flatMap((id) => stopping.get(id) ?? []);
    if (remaining.every(({ graceDeadline }) => now > graceDeadline + KILL_TIMEOUT_MS)) return latest;
    await node.request(
      remaining.flatMap(({ id, graceDeadline, signal: stopSignal }) => {
        if (now > graceDeadline) return [kill(id, 'SIGKILL')];
        return unsignalled.includes(id) ? [kill(id, stopSignal)] : [];
      }),
      signal,
    );
    const what = waitingFor(remaining.map(({ name }) => unmet('still-runs', name)));
    if (what !== lastReported) emit({ type: 'step-waiting', what });
    lastReported = what;
    await sleep(500, undefined, { signal });
  }
}
