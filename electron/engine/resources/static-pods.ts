import { setTimeout as sleep } from 'node:timers/promises';
import type { StaticPodsResource } from '../../../shared/plan/resources/static-pods.ts';
import { problem, ProblemError } from '../../../shared/problems/problem.ts';
import { unmet } from '../../../shared/problems/unmet.ts';
import { waitingFor } from '../../../shared/operations/run/waiting.ts';
import { Deadline } from '../node/deadline.ts';
import { run, type CommandResult } from '../node/verbs.ts';
import type { Difference, ResourceContext } from './context.ts';
import type { DiffInput, ReconcileState, SlowKind } from './kind.ts';
import { observedPath } from './path-state.ts';
import { nameOf } from '../../../shared/plan/resources/kind-of.ts';
import {
  parseContainerFlags,
  flagsQuery,
  containerIdsQuery,
  type RunningContainer,
  parseRunningContainers,
  containerStartsQuery,
} from './running-containers.ts';
import { queryKey, type ResourceQuery } from './probes.ts';
import { type HostLayout, ctr } from '../../../shared/model/host-layout.ts';

type Pod = StaticPodsResource['pods'][number];

const podIdsQuery = (layout: HostLayout, { node }: StaticPodsResource, { component }: Pod): ResourceQuery =>
  containerIdsQuery(layout, { namespace: 'kube-system', pod: `${component}-${node}`, container: component });

const buildQueries = (layout: HostLayout, resource: StaticPodsResource): ResourceQuery[] => [
  ...resource.pods.map((pod) => podIdsQuery(layout, resource, pod)),
  containerStartsQuery(layout),
  ...(resource.pods.some(({ flags }) => flags !== undefined) ? [flagsQuery(layout)] : []),
];

/** A pod with its newest running container, if any. */
interface PodState {
  readonly pod: Pod;
  readonly container: RunningContainer | undefined;
  /** The container's flags, if they are known. */
  readonly flags: readonly string[] | undefined;
}

const parsePodStates = (
  layout: HostLayout,
  resource: StaticPodsResource,
  resultOf: (query: ResourceQuery) => CommandResult | undefined,
): PodState[] =>
  resource.pods.map((pod) => {
    const [container] = parseRunningContainers(
      resultOf(podIdsQuery(layout, resource, pod)),
      resultOf(containerStartsQuery(layout)),
    );
    return { pod, container, flags: container && parseContainerFlags(resultOf(flagsQuery(layout)), container.id) };
  });

/** The latest change of the files that a pod's containers read at their start. A missing file counts as changed. */
const changedAt = ({ watch }: Pod, current: DiffInput): number =>
  Math.max(
    ...watch.map((path) => {
      const state = observedPath(current, path);
      return state.type === 'missing' ? Infinity : state.changed;
    }),
  );

/** `older-files`: the container started before its files changed; `other-flags`: its flags differ from the desired ones. */
type MismatchReason = 'not-running' | 'older-files' | 'other-flags';

interface Mismatch extends Omit<Difference, 'aspect'> {
  readonly component: string;
  readonly reason: MismatchReason;
}

/** Finds the pods that are not running, or run with outdated files or flags. */
const findMismatches = (pods: readonly PodState[], current: DiffInput): Mismatch[] =>
  pods.flatMap(({ pod, container, flags }): Mismatch[] => {
    const { component } = pod;
    if (container === undefined) return [{ component, reason: 'not-running', found: 'not seen running', wanted: 'running' }];
    const flagMismatches = (pod.flags ?? [])
      .filter((flag) => flags?.includes(flag) === false)
      .map((flag): Mismatch => ({ component, reason: 'other-flags', found: findCurrentFlag(flag, flags), wanted: flag }));
    return changedAt(pod, current) > container.started
      ? [...flagMismatches, { component, reason: 'older-files', found: 'runs with older files', wanted: 'with these' }]
      : flagMismatches;
  });

/** Finds the current value of a flag. */
const findCurrentFlag = (wanted: string, flags: readonly string[] = []): string =>
  flags.find((flag) => flag.startsWith(`${wanted.split('=')[0] ?? ''}=`)) ?? 'missing';

const toDifferences = (mismatches: readonly Mismatch[]): Difference[] =>
  mismatches.map(({ component, found, wanted }) => ({ aspect: component, found, wanted }));

export const staticPods: SlowKind<StaticPodsResource> = {
  probes: (resource, layout) => ({ runs: buildQueries(layout, resource), paths: resource.pods.flatMap((pod) => pod.watch) }),
  differences: (resource, current) =>
    toDifferences(
      findMismatches(
        parsePodStates(current.layout, resource, ({ argv }) => current.observed.runs.get(queryKey(argv))),
        current,
      ),
    ),
  // a command may have written a manifest
  dependsOnEarlier: () => true,
  watches: ({ pods }) => pods.flatMap((pod) => pod.watch),
  reconcile,
};

/** An error for a container that has already exited is ignored: the next poll shows the result. */
const killRequest = (layout: HostLayout, id: string, signalName: 'SIGTERM' | 'SIGKILL') =>
  run(10, ctr(layout, 'tasks', 'kill', '--signal', signalName, id));

/**
 * Stops each container that started before its files changed, with SIGKILL after the grace period, and waits until the kubelet
 * has started its replacement. Later steps check that it works.
 * @throws {ProblemError} `resource.not-in-place` after the resource's time limit
 */
async function reconcile(
  resource: StaticPodsResource,
  context: ResourceContext,
  { current }: ReconcileState,
): Promise<undefined> {
  const { node, signal, emit } = context;
  const { layout } = node;
  // `kubeletSeconds` is the time that the kubelet gets to replace a container by itself
  const { graceSeconds, kubeletSeconds = 0, timeoutSeconds } = resource;
  const queries = buildQueries(layout, resource);
  const deadline = new Deadline(timeoutSeconds, node);
  /** The time and the signal of each container's next stop attempt. */
  const due = new Map<string, { readonly at: number; readonly signalName: 'SIGTERM' | 'SIGKILL' | undefined }>();
  const nextSignal = (id: string): 'SIGTERM' | 'SIGKILL' | undefined => {
    const now = performance.now();
    const { at, signalName } = due.get(id) ?? { at: now + kubeletSeconds * 1000, signalName: 'SIGTERM' };
    if (now < at) {
      due.set(id, { at, signalName });
      return undefined;
    }
    due.set(id, { at: now + graceSeconds * 1000, signalName: signalName === 'SIGTERM' ? 'SIGKILL' : undefined });
    return signalName;
  };
  for (let lastReported = ''; ;) {
    const answers = await node.request(
      queries.map(({ seconds, argv }) => run(seconds, argv)),
      signal,
    );
    const pods = parsePodStates(
      layout,
      resource,
      (query) => answers[queries.findIndex(({ argv }) => queryKey(argv) === queryKey(query.argv))],
    );
    const mismatches = findMismatches(pods, current);
    const [first] = toDifferences(mismatches);
    if (first === undefined) return;
    const kills = pods.flatMap(({ pod, container }) => {
      const signalName = container && changedAt(pod, current) > container.started ? nextSignal(container.id) : undefined;
      return container && signalName ? [{ id: container.id, signalName }] : [];
    });
    await node.request(
      kills.map(({ id, signalName }) => killRequest(layout, id, signalName)),
      signal,
    );
    deadline.recordState(mismatches.map(({ component, reason }) => `${component} ${reason}`).join());
    if (deadline.passed) {
      const params = { resource: nameOf(resource), ...first };
      throw new ProblemError(problem('resource.not-in-place', params, { host: node.host }));
    }
    const reasons = new Set(
      mismatches.map(({ component, reason }) => unmet(reason === 'other-flags' ? 'older-files' : reason, component)),
    );
    const what = waitingFor([...reasons]);
    if (what !== lastReported) emit({ type: 'step-waiting', what });
    lastReported = what;
    if (kills.length === 0) await sleep(node.speed.pauseMs(1000), undefined, { signal });
  }
}
