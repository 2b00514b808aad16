import { truncateReasons } from '../../problems/unmet.ts';

// Source: https://kubernetes.io/docs/reference/node/node-status/#heartbeats. A restarted kubelet may not update an unchanged
// status, and a newly registered one has no lease for 10 s. So either counts as a heartbeat.

const ready = '.status.conditions[?(@.type=="Ready")]';

/** Prints a line for each node (its name, the status and the heartbeat of its Ready condition), and one for each lease (its name and renewal). */
export const nodesQuery: readonly string[] = [
  ...['-n', 'kube-node-lease', 'get', 'nodes,leases', '-o'],
  `jsonpath={range .items[*]}{.metadata.name}{" "}{${ready}.status}{" "}{${ready}.lastHeartbeatTime}{" "}{.spec.renewTime}{"\\n"}{end}`,
];

/** A Kubernetes node, and whether it is Ready. */
export interface NodeReady {
  readonly name: string;
  readonly ready: boolean;
}

/** Parses the output of `nodesQuery`; unreadable lines are ignored. */
export const parseNodeReadiness = (output: string): NodeReady[] =>
  [...output.matchAll(/^([a-z0-9.-]{1,253}) (\w*)(?: \S* )?$/gm)].map(([, name = '', status]) => ({
    name,
    ready: status === 'True',
  }));

/** The names of the given nodes that are not Ready yet. */
export function nodesNotReady(output: string, nodeNames: readonly string[]): string[] {
  const ready = new Set(parseNodeReadiness(output).flatMap((node) => (node.ready ? [node.name] : [])));
  return truncateReasons(nodeNames.filter((name) => !ready.has(name)));
}

/**
 * Parses each node's heartbeats from the output of `nodesQuery`, in seconds since the epoch, by the clock of the kubelet's host.
 */
export function parseHeartbeats(output: string): Map<string, number[]> {
  const found = new Map<string, number[]>();
  for (const [, name = '', time = ''] of output.matchAll(/^([a-z0-9.-]{1,253}) \w* {1,2}([\d:.TZ-]{20,30}) ?$/gm)) {
    const seconds = Date.parse(time) / 1000;
    if (!Number.isNaN(seconds)) found.set(name, [...(found.get(name) ?? []).slice(-1), seconds]);
  }
  return found;
}

/** What is known of a running kubelet at one moment. All times are by the clock of its own host, so other clocks do not matter. */
export interface KubeletSample {
  readonly started: number;
  readonly now: number;
  readonly heartbeats: readonly number[];
}

/** The host and the API are queried concurrently; the API may answer up to this many seconds later. */
const API_DELAY_SECONDS = 15;

/**
 * Whether a kubelet has reported since it started. The clock of its host may have been set in between: then a heartbeat in the future does
 * not count, and one that is new since the previous sample does.
 */
export function hasReported({ started, now, heartbeats }: KubeletSample, previous?: KubeletSample): boolean {
  const isNew = (time: number): boolean => previous?.started === started && !previous.heartbeats.includes(time);
  return heartbeats.some((time) => (time >= started && time <= now + API_DELAY_SECONDS) || isNew(time));
}
