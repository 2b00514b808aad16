import { z } from 'zod';
import { hostText } from '../../model/host-text.ts';
import { tryParseJson } from '../../model/text/json.ts';
import {
  type Failures,
  type KubernetesEvent,
  maxListed,
  objectName,
  type PodDetails,
  type PodSummary,
  type UnboundClaim,
} from './failures.ts';

// Only single fields are queried: a pod's spec may have passwords, and all pods as JSON would not fit into one answer.

/** Masks the secrets in a free text. Names are not masked: they are needed for further queries. */
type Mask = (text: string) => string;

/** `kubectl get` arguments that print a tab-separated line for each item. Only the last field may be free text. */
const getArgs = (what: readonly string[], fields: readonly string[]): string[] => [
  ...['get', ...what, '--output'],
  `jsonpath={range .items[*]}${fields.map((field) => `{${field}}`).join('{"\\t"}')}{"\\n"}{end}`,
];

/** @param containers a filter for the container statuses */
const podFields = (containers: string): string[] => [
  ...['namespace', 'name', 'uid', 'creationTimestamp', 'deletionTimestamp'].map((field) => `.metadata.${field}`),
  '.spec.nodeName',
  '.spec.volumes[*].persistentVolumeClaim.claimName',
  '.status.phase',
  '.status.reason',
  '.status.conditions[?(@.type=="Ready")].status',
  '.status.conditions[?(@.status=="False")]',
  `.status.initContainerStatuses[${containers}]`,
  `.status.containerStatuses[${containers}]`,
  '.status.message',
];
const eventFields = [
  ...['namespace', 'kind', 'name', 'uid'].map((field) => `.involvedObject.${field}`),
  ...['.series.lastObservedTime', '.lastTimestamp', '.eventTime', '.series.count', '.count', '.type', '.reason', '.message'],
];
const claimFields = [
  ...['namespace', 'name', 'uid', 'creationTimestamp'].map((field) => `.metadata.${field}`),
  ...['.spec.storageClassName', '.spec.resources.requests.storage', '.status.phase'],
];
const nodeFields = ['.metadata.name', ...['status', 'message'].map((field) => `.status.conditions[?(@.type=="Ready")].${field}`)];

const claimKind = 'PersistentVolumeClaim';

/** The events of claims have a query of their own: a missing StorageClass is reported with the type Normal. */
const contextQueries = (scope: readonly string[]): string[][] => [
  getArgs(['events', ...scope, '--field-selector', `involvedObject.kind=${claimKind}`], eventFields),
  getArgs(['persistentvolumeclaims', ...scope], claimFields),
  getArgs(['nodes'], nodeFields),
];

/** kubectl's arguments for the input of `parseFailures`. */
export const failureQueries: readonly string[][] = [
  getArgs(['pods', '--all-namespaces'], podFields('?(@.ready==false)')),
  getArgs(['events', '--all-namespaces', '--field-selector', 'type=Warning'], eventFields),
  ...contextQueries(['--all-namespaces']),
];

/** kubectl's arguments for the input of `parsePodDetails`. */
export const podQueries = (namespace: string, name: string): string[][] => [
  getArgs(['pods', '--namespace', namespace, '--field-selector', `metadata.name=${name}`], podFields('*')),
  getArgs(
    ['events', '--namespace', namespace, '--field-selector', `involvedObject.kind=Pod,involvedObject.name=${name}`],
    eventFields,
  ),
  ...contextQueries(['--namespace', namespace]),
];

/** Splits an answer into rows of `count` fields. Further lines of a free text have fewer fields, and are dropped. */
const parseRows = (answer: string, count: number): string[][] =>
  answer.split('\n').flatMap((line) => {
    const fields = line.split('\t');
    return fields.length < count ? [] : [[...fields.slice(0, count - 1), fields.slice(count - 1).join(' ')]];
  });

/** kubectl separates the objects that one expression selects with spaces. */
const parseObjects = <T>(field: string, item: z.ZodType<T>): T[] =>
  z
    .array(item)
    .safeParse(tryParseJson(`[${field.replaceAll('} {"', '},{"')}]`))
    .data?.slice(0, 50) ?? [];

const isName = (text: string): boolean => objectName.safeParse(text).success;
const parseTime = (text: string): number | undefined => Date.parse(text) || undefined;
const [shortText, longText] = [hostText(253), hostText(1000)];
const sanitizeShortText = (text: string): string => shortText.parse(text);
const sanitizeMessage = (text: string, mask: Mask): string => longText.parse(mask(text));

const text = z.string().catch('');
const counter = z.int().min(0).max(1e9).catch(0);
const falseCondition = z.object({ type: text, reason: text, message: text });
const containerState = z
  .object({
    waiting: z.object({ reason: text, message: text }).optional(),
    running: z.object({}).optional(),
    terminated: z.object({ exitCode: z.int32().catch(-1), reason: text, message: text, finishedAt: text }).optional(),
  })
  .catch({});
const containerStatus = z.object({
  name: objectName,
  image: text,
  ready: z.boolean().catch(false),
  restartCount: counter,
  state: containerState,
  lastState: containerState,
});
type Container = z.infer<typeof containerStatus>;

interface Pod {
  readonly namespace: string;
  readonly name: string;
  readonly uid: string;
  readonly created: number | undefined;
  readonly isTerminating: boolean;
  readonly node: string | undefined;
  readonly claims: readonly string[];
  readonly phase: string;
  readonly reason: string;
  readonly message: string;
  readonly isReady: boolean;
  /** Why the scheduler has not placed it. */
  readonly unscheduled: z.infer<typeof falseCondition> | undefined;
  readonly initContainers: readonly Container[];
  readonly containers: readonly Container[];
}

const parsePods = (answer: string): Pod[] =>
  parseRows(answer, podFields('*').length).flatMap((row): Pod[] => {
    const [namespace = '', name = '', uid = '', created = '', deleted, node = '', claims = '', phase = '', ...status] = row;
    const [reason = '', ready, conditions = '', initContainers = '', containers = '', message = ''] = status;
    if (!isName(namespace) || !isName(name)) return [];
    return [
      {
        ...{ namespace, name, uid, phase, reason, message, isReady: ready === 'True', isTerminating: deleted !== '' },
        created: parseTime(created),
        node: isName(node) ? node : undefined,
        claims: claims.split(' ').filter(isName),
        unscheduled: parseObjects(conditions, falseCondition).find(({ type }) => type === 'PodScheduled'),
        initContainers: parseObjects(initContainers, containerStatus),
        containers: parseObjects(containers, containerStatus),
      },
    ];
  });

/** An event as it was read: not yet masked or bounded, and with the uid of its object. */
type RawEvent = KubernetesEvent & { readonly uid: string };

/** Newest first. */
const parseEvents = (answer: string): RawEvent[] =>
  parseRows(answer, eventFields.length)
    .map(([namespace = '', kind = '', name = '', uid = '', inSeries = '', last = '', first = '', ...rest]): RawEvent => {
      const [seriesCount = '', count = '', type, reason = '', message = ''] = rest;
      return {
        ...{ namespace, kind, name, uid, reason, message, isWarning: type === 'Warning' },
        // kubectl prints an unset time as `null`
        at: parseTime(inSeries) ?? parseTime(last) ?? parseTime(first),
        count: counter.parse(Number(seriesCount || count)) || 1,
      };
    })
    .sort((a, b) => (b.at ?? 0) - (a.at ?? 0));

const sanitizeEvent = ({ namespace, kind, name, at, isWarning, reason, message, count }: RawEvent, mask: Mask) => ({
  namespace: sanitizeShortText(namespace),
  kind: sanitizeShortText(kind),
  name: sanitizeShortText(name),
  reason: sanitizeShortText(reason),
  message: sanitizeMessage(message, mask),
  ...{ isWarning, count, ...(at !== undefined && { at }) },
});

/** The events of this object, not of an earlier one with its name. Those of a static pod have its manifest's hash as uid. */
const eventsOf = (events: readonly RawEvent[], kind: string, object: Pick<Pod, 'namespace' | 'name' | 'uid'>): RawEvent[] =>
  events.filter(
    (event) =>
      event.kind === kind &&
      event.name === object.name &&
      event.namespace === object.namespace &&
      (event.uid === object.uid || !event.uid.includes('-')),
  );

/** The newest event of each reason, as lines. All `Failed` events are kept: the kubelet uses it for the cause and for retries. */
const eventLines = (events: readonly RawEvent[]): string[] =>
  events
    .filter((event, index) => event.reason === 'Failed' || events.findIndex(({ reason }) => reason === event.reason) === index)
    .slice(0, 5)
    .map(({ reason, message }) => `${reason}: ${message}`);

interface Context {
  readonly events: readonly RawEvent[];
  /** The claims that are not bound; their evidence is not yet masked. */
  readonly claims: readonly UnboundClaim[];
  /** The message of each node that is not Ready. */
  readonly unreadyNodes: ReadonlyMap<string, string>;
  readonly mask: Mask;
}

function parseContext([events = '', claimEvents = '', claims = '', nodes = '']: readonly string[], mask: Mask): Context {
  const parsedClaimEvents = parseEvents(claimEvents);
  return {
    events: parseEvents(events),
    claims: parseRows(claims, claimFields.length).flatMap((row): UnboundClaim[] => {
      const [namespace = '', name = '', uid = '', createdAt = '', storageClass = '', size = '', phase = ''] = row;
      if (phase === 'Bound' || !isName(namespace) || !isName(name)) return [];
      const created = parseTime(createdAt);
      return [
        {
          ...{ namespace, name, status: sanitizeShortText(phase), size: sanitizeShortText(size) },
          ...(created !== undefined && { created }),
          ...(storageClass !== '' && { storageClass: sanitizeShortText(storageClass) }),
          // only the newest event: the reasons of earlier ones no longer apply
          evidence: eventLines(eventsOf(parsedClaimEvents, claimKind, { namespace, name, uid }).slice(0, 1)),
        },
      ];
    }),
    unreadyNodes: new Map(
      parseRows(nodes, nodeFields.length).flatMap(([name = '', ready, message = '']) =>
        ready === 'True' ? [] : [[name, message]],
      ),
    ),
    mask,
  };
}

const containerStatusText = ({ state: { waiting, terminated, running } }: Container): string =>
  waiting ? waiting.reason || 'Waiting' : terminated ? terminated.reason || 'Terminated' : running ? 'Running' : 'Unknown';

const hasCompleted = ({ state }: Container): boolean => state.terminated?.exitCode === 0;

/** Like the STATUS column of `kubectl get pods`, but a running pod that is not ready says so. */
function podStatusText(pod: Pod): string {
  const { isTerminating, reason, phase, isReady, unscheduled, initContainers, containers } = pod;
  if (isTerminating) return 'Terminating';
  if (reason !== '') return reason;
  if (phase === 'Succeeded') return 'Completed';
  if (unscheduled) return unscheduled.reason || phase;
  const init = initContainers.find((one) => !one.ready && !hasCompleted(one));
  if (init) return `Init:${containerStatusText(init)}`;
  const stopped = containers.find((one) => !one.ready && one.state.running === undefined);
  if (stopped) return containerStatusText(stopped);
  return phase === 'Running' && !isReady ? 'NotReady' : phase;
}

const exitLine = (name: string, { exitCode, reason, message }: NonNullable<Container['state']['terminated']>): string =>
  `container ${name} exited with code ${exitCode} (${reason}) ${message}`.trim();

/** Describes a container that is not ready: its last exit, and why it is waiting. */
function containerLines({ name, state: { waiting, terminated }, lastState }: Container): string[] {
  const exit = terminated ?? (waiting?.reason === 'CrashLoopBackOff' ? lastState.terminated : undefined);
  return [
    ...(exit ? [exitLine(name, exit)] : []),
    ...(waiting && waiting.message !== '' ? [`${waiting.reason}: ${waiting.message}`] : []),
  ];
}

/** The event reasons that can explain a container's current state. Events are kept for an hour, so others may be stale. */
function relevantReasons({ state: { waiting, running } }: Container): RegExp {
  if (running) return /^Unhealthy$/;
  if (waiting?.reason.includes('Image') === true) return /^(Failed|ErrImageNeverPull|InspectFailed)$/;
  const isStarting = waiting?.reason === 'ContainerCreating' || waiting?.reason === 'PodInitializing';
  return isStarting ? /^(FailedCreatePodSandBox|FailedMount|FailedAttachVolume|NetworkNotReady)$/ : /^Unhealthy$/;
}

function collectEvidence(pod: Pod, { events, claims, unreadyNodes }: Context): string[] {
  if (pod.isReady || pod.phase === 'Succeeded') return [];
  const statusLines = pod.message === '' ? [] : [`${pod.reason}: ${pod.message}`];
  const nodeMessage = pod.phase === 'Failed' ? undefined : unreadyNodes.get(pod.node ?? '');
  // the container statuses from a NotReady node may be stale
  if (nodeMessage !== undefined) return [`node ${pod.node ?? ''} is NotReady: ${nodeMessage}`];
  const unready = [...pod.initContainers.filter((one) => !hasCompleted(one)), ...pod.containers].filter(({ ready }) => !ready);
  const reasons = unready.map(relevantReasons);
  const relevant = eventsOf(events, 'Pod', pod).filter(({ reason }) => reasons.some((pattern) => pattern.test(reason)));
  return [
    ...statusLines,
    ...(pod.unscheduled ? [`${pod.unscheduled.reason}: ${pod.unscheduled.message}`] : []),
    ...claims
      .filter(({ namespace, name }) => namespace === pod.namespace && pod.claims.includes(name))
      .flatMap(({ name, evidence }) => evidence.map((line) => `${claimKind} ${name}: ${line}`)),
    ...unready.flatMap(containerLines),
    ...eventLines(relevant),
  ].slice(0, 12);
}

function summarizePod(pod: Pod, context: Context): PodSummary {
  const { namespace, name, node, created, isReady, initContainers, containers } = pod;
  return {
    ...{ namespace, name, isReady, ...(node !== undefined && { node }), ...(created !== undefined && { created }) },
    status: sanitizeShortText(podStatusText(pod)),
    restarts: [...initContainers, ...containers].reduce((sum, { restartCount }) => sum + restartCount, 0),
    evidence: collectEvidence(pod, context).map((line) => sanitizeMessage(line, context.mask)),
  };
}

/** Parses the outputs of `failureQueries`, all of which must have succeeded. @param at the time of the queries */
export function parseFailures([pods = '', ...others]: readonly string[], at: number, mask: Mask): Failures {
  const context = parseContext(others, mask);
  const { events, claims } = context;
  const all = parsePods(pods).filter(({ phase }) => phase !== 'Succeeded');
  // evicted pods and those of failed Jobs pile up, and must not push the others off the list
  const failing = all
    .filter(({ isReady }) => !isReady)
    .sort((a, b) => Number(a.phase === 'Failed') - Number(b.phase === 'Failed'));
  return {
    at,
    counts: { allPods: all.length, pods: failing.length, claims: claims.length, warnings: events.length },
    pods: failing.slice(0, maxListed).map((pod) => summarizePod(pod, context)),
    claims: claims
      .slice(0, maxListed)
      .map((claim) => ({ ...claim, evidence: claim.evidence.map((line) => sanitizeMessage(line, mask)) })),
    warnings: events.slice(0, maxListed).map((event) => sanitizeEvent(event, mask)),
  };
}

/** The kubelet forgets a container's crashes once it has run this long. */
const backOffResetMs = 10 * 60_000;

/** A container in a crash loop is running for a moment after each restart, and then even ready if it has no probe. */
const recentCrashLines = ({ containers }: Pod, now: number): string[] =>
  containers.flatMap(({ name, state, lastState: { terminated: exit } }) =>
    state.running && exit && exit.exitCode !== 0 && (parseTime(exit.finishedAt) ?? 0) > now - backOffResetMs
      ? [exitLine(name, exit)]
      : [],
  );

/** Parses the outputs of `podQueries`; undefined if there is no such pod. @param now the time of the queries */
export function parsePodDetails([pods = '', ...others]: readonly string[], now: number, mask: Mask): PodDetails | undefined {
  const [pod] = parsePods(pods);
  if (pod === undefined) return undefined;
  const context = parseContext(others, mask);
  const summary = summarizePod(pod, context);
  const crashes = recentCrashLines(pod, now).slice(0, 12);
  return {
    ...summary,
    evidence: summary.evidence.length > 0 ? summary.evidence : crashes.map((line) => sanitizeMessage(line, mask)),
    containers: [...pod.initContainers, ...pod.containers].map((container) => {
      const { name, image, ready, restartCount, state, lastState } = container;
      const exit = state.terminated ?? lastState.terminated;
      const at = parseTime(exit?.finishedAt ?? '');
      return {
        name,
        image: sanitizeShortText(image),
        isReady: ready,
        status: sanitizeShortText(containerStatusText(container)),
        restarts: restartCount,
        ...(exit && {
          lastExit: { code: exit.exitCode, reason: sanitizeShortText(exit.reason), ...(at !== undefined && { at }) },
        }),
      };
    }),
    events: eventsOf(context.events, 'Pod', pod)
      .slice(0, maxListed)
      .map((event) => sanitizeEvent(event, mask)),
  };
}
