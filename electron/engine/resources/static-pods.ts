import { setTimeout as sleep } from 'node:timers/promises';
import type { StaticPodsResource } from '../../../shared/plan/resources/static-pods.ts';
import { problem, ProblemError } from '../../../shared/problems/problem.ts';
import { unmet } from '../../../shared/problems/unmet.ts';
import { waitingFor } from '../../../shared/operations/run/waiting.ts';
import { Deadline } from '../node/deadline.ts';
import { run, type CommandResult } from '../node/verbs.ts';
import type { Difference, ResourceContext } from './context.ts';
import type { DiffInput, ReconcileState, SlowKind } from './kind.ts';
import { stateOf } from './path-state.ts';
import { nameOf } from '../../../shared/plan/resources/kind-of.ts';
import { flagsIn, flagsQuery, idsQuery, type Running, runningOf, startsQuery } from './running-containers.ts';
import { queryKey, type ResourceQuery } from './seen.ts';
import { type HostLayout, ctr } from '../../../shared/model/host-layout.ts';

type Pod = StaticPodsResource['pods'][number];

const idsOf = (layout: HostLayout, { node }: StaticPodsResource, { component }: Pod): ResourceQuery =>
  idsQuery(layout, { namespace: 'kube-system', pod: `${component}-${node}`, container: component });

const questionsOf = (layout: HostLayout, resource: StaticPodsResource): ResourceQuery[] => [
  ...resource.pods.map((pod) => idsOf(layout, resource, pod)),
  startsQuery(layout),
  ...(resource.pods.some(({ flags }) => flags !== undefined) ? [flagsQuery(layout)] : []),
];

/** A pod with its latest container; none where none runs. */
interface PodNow {
  readonly pod: Pod;
  readonly container: Running | undefined;
  /** The flags of that container, where they are known. */
  readonly flags: readonly string[] | undefined;
}

const nowOf = (
  layout: HostLayout,
  resource: StaticPodsResource,
  answerTo: (question: ResourceQuery) => CommandResult | undefined,
): PodNow[] =>
  resource.pods.map((pod) => {
    const [container] = runningOf(answerTo(idsOf(layout, resource, pod)), answerTo(startsQuery(layout)));
    return { pod, container, flags: container && flagsIn(answerTo(flagsQuery(layout)), container.id) };
  });

/** The latest change of the files that a pod's containers read at their start. A missing file counts as changed. */
const changedAt = ({ watch }: Pod, known: DiffInput): number =>
  Math.max(
    ...watch.map((path) => {
      const state = stateOf(known, path);
      return state.type === 'missing' ? Infinity : state.changed;
    }),
  );

type Lag = 'not-running' | 'older-files' | 'other-flags';

interface Lagging extends Omit<Difference, 'aspect'> {
  readonly component: string;
  readonly lag: Lag;
}

/** What each pod lacks to run with the files that there are, and with its flags. */
const lagsOf = (pods: readonly PodNow[], known: DiffInput): Lagging[] =>
  pods.flatMap(({ pod, container, flags }): Lagging[] => {
    const { component } = pod;
    if (container === undefined) return [{ component, lag: 'not-running', found: 'not seen running', wanted: 'running' }];
    const others = (pod.flags ?? [])
      .filter((flag) => flags?.includes(flag) === false)
      .map((flag): Lagging => ({ component, lag: 'other-flags', found: sameFlag(flag, flags), wanted: flag }));
    return changedAt(pod, known) > container.started
      ? [...others, { component, lag: 'older-files', found: 'runs with older files', wanted: 'with these' }]
      : others;
  });

/** The same flag with its present value. */
const sameFlag = (wanted: string, flags: readonly string[] = []): string =>
  flags.find((flag) => flag.startsWith(`${wanted.split('=')[0] ?? ''}=`)) ?? 'missing';

const differencesOf = (lags: readonly Lagging[]): Difference[] =>
  lags.map(({ component, found, wanted }) => ({ aspect: component, found, wanted }));

export const staticPods: SlowKind<StaticPodsResource> = {
  wants: (resource, layout) => ({ runs: questionsOf(layout, resource), paths: resource.pods.flatMap((pod) => pod.watch) }),
  differences: (resource, known) =>
    differencesOf(
      lagsOf(
        nowOf(known.layout, resource, ({ argv }) => known.seen.runs.get(queryKey(argv))),
        known,
      ),
    ),
  // a command may have written a manifest
  followsOthers: () => true,
  watches: ({ pods }) => pods.flatMap((pod) => pod.watch),
  reconcile,
};

/** An error about a container that has ended already does not matter: the next look shows the result. */
const end = (layout: HostLayout, id: string, how: 'SIGTERM' | 'SIGKILL') =>
  run(10, ctr(layout, 'tasks', 'kill', '--signal', how, id));

/**
 * Ends each container that is older than its files, by force after a time limit, and waits until the kubelet has started the next
 * one. Later steps test whether it works.
 * @throws {ProblemError} `resource.not-in-place` after the resource's time limit
 */
async function reconcile(resource: StaticPodsResource, context: ResourceContext, { known }: ReconcileState): Promise<undefined> {
  const { node, signal, emit } = context;
  const { layout } = node;
  const { graceSeconds, kubeletSeconds = 0, timeoutSeconds } = resource;
  const questions = questionsOf(layout, resource);
  const deadline = new Deadline(timeoutSeconds, node);
  /** When each container is told to end next, and how. */
  const due = new Map<string, { readonly at: number; readonly how: 'SIGTERM' | 'SIGKILL' | undefined }>();
  const next = (id: string): 'SIGTERM' | 'SIGKILL' | undefined => {
    const now = performance.now();
    const { at, how } = due.get(id) ?? { at: now + kubeletSeconds * 1000, how: 'SIGTERM' };
    if (now < at) {
      due.set(id, { at, how });
      return undefined;
    }
    due.set(id, { at: now + graceSeconds * 1000, how: how === 'SIGTERM' ? 'SIGKILL' : undefined });
    return how;
  };
  for (let told = ''; ;) {
    const answers = await node.ask(
      questions.map(({ seconds, argv }) => run(seconds, argv)),
      signal,
    );
    const pods = nowOf(
      layout,
      resource,
      (question) => answers[questions.findIndex(({ argv }) => queryKey(argv) === queryKey(question.argv))],
    );
    const lags = lagsOf(pods, known);
    const [first] = differencesOf(lags);
    if (first === undefined) return;
    const endings = pods.flatMap(({ pod, container }) => {
      const how = container && changedAt(pod, known) > container.started ? next(container.id) : undefined;
      return container && how ? [{ id: container.id, how }] : [];
    });
    await node.ask(
      endings.map(({ id, how }) => end(layout, id, how)),
      signal,
    );
    deadline.reached(lags.map(({ component, lag }) => `${component} ${lag}`).join());
    if (deadline.passed) {
      const params = { resource: nameOf(resource), ...first };
      throw new ProblemError(problem('resource.not-in-place', params, { host: node.host }));
    }
    const waits = new Set(lags.map(({ component, lag }) => unmet(lag === 'other-flags' ? 'older-files' : lag, component)));
    const what = waitingFor([...waits]);
    if (what !== told) emit({ type: 'step-waiting', what });
    told = what;
    if (endings.length === 0) await sleep(node.pace.pauseMs(1000), undefined, { signal });
  }
}
