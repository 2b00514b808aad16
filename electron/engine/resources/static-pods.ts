import { setTimeout as sleep } from 'node:timers/promises';
import type { StaticPodsResource } from '../../../shared/plan/resources/static-pods.ts';
import { problem, ProblemError } from '../../../shared/problems/problem.ts';
import { unmet } from '../../../shared/problems/unmet.ts';
import { waitingFor } from '../../../shared/operations/run/waiting.ts';
import { Deadline } from '../node/deadline.ts';
import { run, runMutatingCommand, type CommandResult } from '../node/verbs.ts';
import type { Difference, ResourceContext } from './context.ts';
import type { DiffInput, ReconcileState, SequentialHandler } from './kind.ts';
import { observeBatch } from './observe-batch.ts';
import { observedPath } from './path-state.ts';
import { nameOf } from '../../../shared/plan/resources/kind-of.ts';
import {
  parseContainerFlags,
  flagsQuery,
  isOlderThanFiles,
  killContainer,
  containerIdsQuery,
  type RunningContainer,
  parseRunningContainers,
  containerStartsQuery,
} from './running-containers.ts';
import { queryKey, type ResourceQuery } from './probes.ts';
import { type HostLayout, manifestPath } from '../../../shared/model/host-layout.ts';

type Pod = StaticPodsResource['pods'][number];

const podIdsQuery = (layout: HostLayout, { node }: StaticPodsResource, { component }: Pod): ResourceQuery =>
  containerIdsQuery(layout, { namespace: 'kube-system', pod: `${component}-${node}`, container: component });

const sandboxIdsQuery = (layout: HostLayout, { node }: StaticPodsResource, { component }: Pod): ResourceQuery =>
  containerIdsQuery(layout, { namespace: 'kube-system', pod: `${component}-${node}` }, 'sandbox');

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
    return isOlderThanFiles(container, pod.watch, current)
      ? [...flagMismatches, { component, reason: 'older-files', found: 'runs with older files', wanted: 'current files' }]
      : flagMismatches;
  });

/** Finds the current value of a flag. */
const findCurrentFlag = (wanted: string, flags: readonly string[] = []): string =>
  flags.find((flag) => flag.startsWith(`${wanted.split('=')[0] ?? ''}=`)) ?? 'missing';

const toDifferences = (mismatches: readonly Mismatch[]): Difference[] =>
  mismatches.map(({ component, found, wanted }) => ({ aspect: component, found, wanted }));

/** Keeps static pods running with their current files and flags. `probes` lists the commands (`runs`) and paths to observe. */
export const staticPods: SequentialHandler<StaticPodsResource> = {
  probes: (resource, layout) => ({ runs: buildQueries(layout, resource), paths: resource.pods.flatMap((pod) => pod.watch) }),
  differences: (resource, current) =>
    toDifferences(
      findMismatches(
        parsePodStates(current.layout, resource, ({ argv }) => current.observed.runs.get(queryKey(argv))),
        current,
      ),
    ),
  // an earlier command of the same step may have written a manifest
  dependsOnEarlier: () => true,
  watches: ({ pods }) => pods.flatMap((pod) => pod.watch),
  reconcile,
};

/**
 * Makes the kubelet remove a pod and add it again. If a manifest changes, the kubelet tries to start the new pod while the old one
 * is still terminating, and then backs off for 10 to 15 s. A pod that is added again starts within 2 s. The kubelet ignores hidden
 * files.
 */
const requeueRequest = (layout: HostLayout, { component }: Pod) =>
  runMutatingCommand(['sh', '-c', 'mv "$0" "${0%/*}/.${0##*/}" && mv "${0%/*}/.${0##*/}" "$0"', manifestPath(layout, component)]);

/**
 * How long after its old sandbox has stopped a pod is requeued, in ms. The kubelet first cleans up the old pod's volumes and
 * cgroup. There is no third attempt, because each one interrupts a sandbox that is slow to start.
 */
const REQUEUE_AFTER_MS = [700, 4000];
/**
 * The kubelet finishes starting a pod that a requeue has removed, however long that takes, and then stops it. So after a requeue a
 * container must run this long to count.
 */
const REQUEUE_SETTLES_MS = 2500;
const POLL_MS = 250;

/** Returns a poll function. Each query starts a process, so it reruns only if it failed or the running containers changed. */
function createContainerPoller({ node, signal }: ResourceContext, queries: readonly ResourceQuery[]) {
  const startsQuery = containerStartsQuery(node.layout);
  const results = new Map<string, CommandResult | undefined>();
  const resultOf = ({ argv }: ResourceQuery): CommandResult | undefined => results.get(queryKey(argv));
  const others = queries.filter(({ argv }) => queryKey(argv) !== queryKey(startsQuery.argv));
  return async (): Promise<typeof resultOf> => {
    const [starts] = await node.request([run(startsQuery.seconds, startsQuery.argv)], signal);
    const hasChanged = starts.output !== resultOf(startsQuery)?.output;
    const outdated = others.filter((query) => hasChanged || resultOf(query)?.status !== 0);
    const answers = await node.request(
      outdated.map(({ seconds, argv }) => run(seconds, argv)),
      signal,
    );
    results.set(queryKey(startsQuery.argv), starts);
    for (const [index, { argv }] of outdated.entries()) results.set(queryKey(argv), answers[index]);
    return resultOf;
  };
}

/**
 * Stops each container that started before its files changed, with SIGKILL after the grace period, and waits until the kubelet
 * has started its replacement. Later steps check that it works.
 * @throws {ProblemError} `resource.not-in-place` after the resource's time limit
 */
async function reconcile(
  resource: StaticPodsResource,
  context: ResourceContext,
  { current }: ReconcileState,
): Promise<DiffInput> {
  const { node, signal, emit } = context;
  const { layout } = node;
  // the kubelet first gets some time to replace a container by itself
  const { graceSeconds, replaceTimeoutSeconds = 0, timeoutSeconds } = resource;
  const isReplaceable = ({ component, watch }: Pod): boolean =>
    watch.includes(manifestPath(layout, component)) && observedPath(current, manifestPath(layout, component)).type !== 'missing';
  // a manifest that was only moved back has no old pod to wait for, and a requeue would kill the new one as it starts
  const replaceable = replaceTimeoutSeconds > 0 ? resource.pods.filter(isReplaceable) : [];
  const poll = createContainerPoller(context, [
    ...buildQueries(layout, resource),
    ...replaceable.map((pod) => sandboxIdsQuery(layout, resource, pod)),
  ]);
  /** The pods without a running sandbox: since when, and how often they were requeued. */
  const stopped = new Map<Pod, { readonly since: number; readonly requeued: number }>();
  const isRequeueDue = (pod: Pod, resultOf: (query: ResourceQuery) => CommandResult | undefined): boolean => {
    const sandboxes = resultOf(sandboxIdsQuery(layout, resource, pod));
    if (sandboxes?.status !== 0 || parseRunningContainers(sandboxes, resultOf(containerStartsQuery(layout))).length > 0)
      return false;
    const { since = performance.now(), requeued = 0 } = stopped.get(pod) ?? {};
    const isDue = performance.now() - since >= (REQUEUE_AFTER_MS[requeued] ?? Infinity) * node.speed.factor;
    stopped.set(pod, { since, requeued: requeued + Number(isDue) });
    return isDue;
  };
  const deadline = new Deadline(timeoutSeconds, node);
  /** The time and the signal of each container's next stop attempt. */
  const nextKills = new Map<string, { readonly at: number; readonly signalName: 'SIGTERM' | 'SIGKILL' | undefined }>();
  const isBeingReplaced = (pod: Pod, container: RunningContainer): boolean =>
    replaceable.includes(pod) && isOlderThanFiles(container, [manifestPath(layout, pod.component)], current);
  const nextSignal = (pod: Pod, container: RunningContainer): 'SIGTERM' | 'SIGKILL' | undefined => {
    const { id } = container;
    const now = performance.now();
    const delayMs = isBeingReplaced(pod, container) ? replaceTimeoutSeconds * 1000 : 0;
    const { at, signalName } = nextKills.get(id) ?? { at: now + delayMs, signalName: 'SIGTERM' };
    if (now < at) {
      nextKills.set(id, { at, signalName });
      return undefined;
    }
    nextKills.set(id, { at: now + graceSeconds * 1000, signalName: signalName === 'SIGTERM' ? 'SIGKILL' : undefined });
    return signalName;
  };
  let settledAt: number | undefined;
  let hasRequeued = false;
  for (let lastReported = ''; ;) {
    const resultOf = await poll();
    const pods = parsePodStates(layout, resource, resultOf);
    const mismatches = findMismatches(pods, current);
    const [firstDifference] = toDifferences(mismatches);
    if (firstDifference === undefined) {
      settledAt ??= performance.now() + (hasRequeued ? REQUEUE_SETTLES_MS * node.speed.factor : 0);
      if (performance.now() >= settledAt) {
        const latest = await observeBatch([staticPods.probes(resource, layout)], current.contents, context);
        // a container may stop between the poll and this observation
        const states = parsePodStates(layout, resource, ({ argv }) => latest.observed.runs.get(queryKey(argv)));
        if (states.every(({ container }) => container) || deadline.passed) return latest;
      }
      await sleep(node.speed.pauseMs(POLL_MS), undefined, { signal });
      continue;
    }
    const kills = pods.flatMap(({ pod, container }) => {
      const signalName = container && isOlderThanFiles(container, pod.watch, current) ? nextSignal(pod, container) : undefined;
      return container && signalName ? [{ id: container.id, signalName }] : [];
    });
    const requeues = pods.filter(({ pod, container }) => !container && replaceable.includes(pod) && isRequeueDue(pod, resultOf));
    await node.request(
      [
        ...kills.map(({ id, signalName }) => killContainer(layout, id, signalName)),
        ...requeues.map(({ pod }) => requeueRequest(layout, pod)),
      ],
      signal,
    );
    hasRequeued ||= requeues.length > 0;
    settledAt = undefined;
    deadline.recordState(mismatches.map(({ component, reason }) => `${component} ${reason}`).join());
    if (deadline.passed) {
      const params = { resource: nameOf(resource), ...firstDifference };
      throw new ProblemError(problem('resource.not-in-place', params, { host: node.host }));
    }
    const reasons = new Set(
      mismatches.map(({ component, reason }) => unmet(reason === 'other-flags' ? 'older-files' : reason, component)),
    );
    const waitReason = waitingFor([...reasons]);
    if (waitReason !== lastReported) emit({ type: 'step-waiting', what: waitReason });
    lastReported = waitReason;
    if (kills.length === 0) await sleep(node.speed.pauseMs(POLL_MS), undefined, { signal });
  }
}
