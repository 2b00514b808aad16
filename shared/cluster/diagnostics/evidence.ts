import { type Claim, type ClusterNode, type Container, type Controller, parseTime, type Pod, type RawEvent } from './objects.ts';

// Selects what explains an object's current state. Events are kept for an hour, so most of them are about an earlier state, and
// would give a wrong cause.

export interface Context {
  /** Newest first, like `claimEvents`. */
  readonly events: readonly RawEvent[];
  readonly claimEvents: readonly RawEvent[];
  /** Those that are not bound. */
  readonly claims: readonly Claim[];
  readonly nodes: readonly ClusterNode[];
}

export const claimKind = 'PersistentVolumeClaim';

/** The events of this object, not of an earlier one with its name. Those of a static pod have its manifest's hash as uid. */
export const eventsOf = (
  events: readonly RawEvent[],
  kind: string,
  object: Pick<Pod, 'namespace' | 'name' | 'uid'>,
): RawEvent[] =>
  events.filter(
    (event) =>
      event.kind === kind &&
      event.name === object.name &&
      event.namespace === object.namespace &&
      (event.uid === object.uid || !event.uid.includes('-')),
  );

const newestLine = ([event]: readonly RawEvent[]): string[] => (event ? [`${event.reason}: ${event.message}`] : []);

export const claimEvidence = (claim: Claim, { claimEvents }: Context): string[] =>
  newestLine(eventsOf(claimEvents, claimKind, claim));

export const hasCompleted = ({ state }: Container): boolean => state.terminated?.exitCode === 0;

type Exit = NonNullable<Container['state']['terminated']>;

const exitLine = (name: string, { exitCode, reason, message }: Exit): string =>
  `container ${name} exited with code ${exitCode} (${reason}) ${message}`.trim();

/** The kubelet sends only one event in five minutes about a pod that has had many, and they take turns. */
const eventDelayMs = 20 * 60_000;

/** The failed probe for which the kubelet has stopped a container. One that exits with an error of its own fails probes too. */
function fatalProbeLines({ exitCode, reason, finishedAt }: Exit, probes: readonly RawEvent[]): string[] {
  // by SIGKILL, by SIGTERM, or by handling that
  if (![137, 143, 0].includes(exitCode) || !['Error', 'Completed'].includes(reason)) return [];
  const since = (parseTime(finishedAt) ?? 0) - eventDelayMs;
  return newestLine(probes.filter(({ message, at = since }) => /(Liveness|Startup) probe/.test(message) && at >= since));
}

const quotedImage = (message: string): string | undefined => /\bimage "([^"]+)"/.exec(message)?.[1];

/** An older kubelet's back-off does not say why the pull has failed. An event may be about the pod's previous image. */
function pullErrorLines(backOff: string, events: readonly RawEvent[]): string[] {
  if (!/^(Back-off pulling image "[^"]+")?$/.test(backOff)) return [];
  const image = quotedImage(backOff);
  return newestLine(
    events.filter(({ message }) => /Failed to pull image/.test(message) && [undefined, quotedImage(message)].includes(image)),
  );
}

/** Describes a container that is not ready: its last exit, why it is waiting, or the probe that it fails. */
function containerLines({ name, started, state, lastState }: Container, podEvents: readonly RawEvent[]): string[] {
  const { waiting, running, terminated } = state;
  const events = podEvents.filter(({ container = name }) => container === name);
  const probes = events.filter(({ reason }) => reason === 'Unhealthy');
  if (running) return newestLine(probes.filter(({ message }) => !(started && message.includes('Startup probe'))));
  const exit = terminated ?? (waiting?.reason === 'CrashLoopBackOff' ? lastState.terminated : undefined);
  const pullError = waiting?.reason.includes('ImagePull') === true ? pullErrorLines(waiting.message, events) : [];
  if (pullError.length > 0) return pullError;
  return [
    ...(exit ? [exitLine(name, exit), ...fatalProbeLines(exit, probes)] : []),
    ...(waiting && waiting.message !== '' ? [`${waiting.reason}: ${waiting.message}`] : []),
  ];
}

const isBeingCreated = ({ state: { waiting } }: Container): boolean =>
  waiting?.reason === 'ContainerCreating' || waiting?.reason === 'PodInitializing';

/** Why a pod has no volumes or no network. The kubelet sets them up in turn, so only the newest failure counts. */
function sandboxLines(events: readonly RawEvent[], node: ClusterNode | undefined): string[] {
  const failures = events.filter(
    ({ reason }) =>
      /^(FailedCreatePodSandBox|FailedMount|FailedMapVolume|FailedAttachVolume)$/.test(reason) ||
      // a node is Ready only if its network is
      (reason === 'NetworkNotReady' && node?.isReady !== true),
  );
  // the kubelet also reports that it has waited in vain
  const specific = failures.filter(({ message }) => !/Unable to attach or mount volumes: unmounted volumes=/.test(message));
  return newestLine(specific.length > 0 ? specific : failures);
}

/** Newer schedulers do not name the taints, so those of the nodes are added. */
function unscheduledLine({ reason, message }: NonNullable<Pod['unscheduled']>, nodes: readonly ClusterNode[]): string {
  const taints = message.includes('untolerated taint(s)') ? [...new Set(nodes.flatMap((node) => node.taints))] : [];
  return `${reason}: ${message}${taints.length > 0 ? ` (taints of the nodes: ${taints.slice(0, 8).join(', ')})` : ''}`;
}

export function podEvidence(pod: Pod, context: Context): string[] {
  if (pod.isReady || pod.phase === 'Succeeded') return [];
  const hasFailed = pod.phase === 'Failed';
  const statusLines = pod.message === '' ? [] : [`${pod.reason}: ${pod.message}`];
  // the kubelet has evicted or rejected it: the exits of its containers follow from that
  if (hasFailed && statusLines.length > 0) return statusLines;
  const node = context.nodes.find(({ name }) => name === pod.node);
  // the container statuses from a NotReady node may be stale
  if (!hasFailed && node?.isReady === false) return [`node ${node.name} is NotReady: ${node.message}`];
  const events = eventsOf(context.events, 'Pod', pod);
  if (pod.isTerminating) return newestLine(events.filter(({ reason }) => reason === 'FailedKillPod'));
  const unready = [...pod.initContainers.filter((one) => !hasCompleted(one)), ...pod.containers].filter(({ ready }) => !ready);
  const failing = unready.every(hasCompleted) ? unready : unready.filter((one) => !hasCompleted(one));
  const hasSandbox = pod.hasSandbox ?? !unready.every(isBeingCreated);
  const sandbox = hasFailed || hasSandbox ? [] : sandboxLines(events, node);
  return [
    ...statusLines,
    ...(pod.unscheduled ? [unscheduledLine(pod.unscheduled, context.nodes)] : []),
    ...context.claims
      .filter(({ namespace, name }) => namespace === pod.namespace && pod.claims.includes(name))
      .flatMap((claim) => claimEvidence(claim, context).map((line) => `${claimKind} ${claim.name}: ${line}`)),
    // without a sandbox no container can start, however it has ended
    ...(sandbox.length > 0 ? sandbox : failing.flatMap((container) => containerLines(container, events))),
  ].slice(0, 12);
}

/** The kubelet forgets a container's crashes once it has run this long. */
const backOffResetMs = 10 * 60_000;

/** A container in a crash loop is running for a moment after each restart, and then even ready if it has no probe. */
export const recentCrashLines = ({ containers }: Pod, now: number): string[] =>
  containers.flatMap(({ name, state, lastState: { terminated: exit } }) =>
    state.running && exit && exit.exitCode !== 0 && (parseTime(exit.finishedAt) ?? 0) > now - backOffResetMs
      ? [exitLine(name, exit)]
      : [],
  );

/** Why a controller lacks pods; empty if it has not failed to create one since its last success. */
export function controllerEvidence(controller: Controller, pods: readonly Pod[], { events }: Context): string[] {
  const own = pods.filter(({ owner }) => owner === controller.uid);
  // times have whole seconds, but a StatefulSet also names the pod
  const isOvertaken = ({ at = Infinity, message }: RawEvent): boolean =>
    own.some(({ name, created = 0 }) => created > at || message.includes(` Pod ${name} in StatefulSet `));
  const lines = newestLine(
    eventsOf(events, controller.kind, controller).filter((event) => event.reason === 'FailedCreate' && !isOvertaken(event)),
  );
  return lines.length > 0 || controller.failure === '' ? lines : [`ReplicaFailure: ${controller.failure}`];
}
