import { z } from 'zod';
import { tryParseJson } from '../../../shared/model/text/json.ts';
import { type HostLayout, ctr, containerBundles } from '../../../shared/model/host-layout.ts';
import type { NodeRequest } from '../node/request.ts';
import { type CommandResult, run } from '../node/verbs.ts';
import type { DiffInput } from './kind.ts';
import { observedPath } from './path-state.ts';
import { queryKey, type ResourceQuery } from './probes.ts';

// Running containers are queried from containerd on the host, because it responds even if no API server does, or if our
// credentials are refused.

/** Selects containers by the labels that the kubelet gives them; an empty selector matches all Kubernetes containers. */
export interface ContainerLabelSelector {
  readonly namespace?: string;
  /** The pod's name; all pods of the namespace if it is absent. */
  readonly pod?: string;
  /** The container's name; all containers if it is absent. */
  readonly container?: string;
}

/** A running container. `started` is in seconds since the epoch, by the host's clock. */
export interface RunningContainer {
  readonly id: string;
  readonly started: number;
}

/** Prints the ids of the matching containers, or of the pods' sandboxes, including those that have exited. */
export const containerIdsQuery = (
  layout: HostLayout,
  { namespace, pod, container }: ContainerLabelSelector,
  kind: 'container' | 'sandbox' = 'container',
): ResourceQuery => ({
  seconds: 15,
  argv: ctr(
    layout,
    'containers',
    'ls',
    '--quiet',
    [
      ...(namespace === undefined ? [] : [`labels."io.kubernetes.pod.namespace"==${namespace}`]),
      ...(pod === undefined ? [] : [`labels."io.kubernetes.pod.name"==${pod}`]),
      // a sandbox has no container name
      container === undefined
        ? `labels."io.cri-containerd.kind"==${kind}`
        : `labels."io.kubernetes.container.name"==${container}`,
    ].join(','),
  ),
});

/** Sends a signal to a container. Callers ignore the error for one that has already exited: their next poll shows the result. */
export const killContainer = (layout: HostLayout, id: string, signalName: string): NodeRequest<CommandResult> =>
  run(10, ctr(layout, 'tasks', 'kill', '--signal', signalName, id));

/** The host path of a running container's root file system. */
export const containerRootfs = (layout: HostLayout, { id }: RunningContainer): string =>
  `${containerBundles(layout)}/${id}/rootfs`;
/** Prints when each running container started: the file with its process id is written then. */
export const containerStartsQuery = (layout: HostLayout): ResourceQuery => ({
  seconds: 15,
  argv: ['find', containerBundles(layout), '-mindepth', '2', '-maxdepth', '2', '-name', 'init.pid', '-printf', '%T@ %h\\n'],
});

/** Prints the directory of each running container, whatever its runtime. */
export const tasksQuery = (layout: HostLayout): ResourceQuery => ({
  seconds: 15,
  argv: ['find', containerBundles(layout), '-mindepth', '1', '-maxdepth', '1'],
});

/**
 * Whether a container started before one of these files last changed. A missing file counts as changed. A file's time has whole
 * seconds, so a container that ran before this step wrote the file is older whatever the times say.
 */
export function isOlderThanFiles({ id, started }: RunningContainer, paths: readonly string[], current: DiffInput): boolean {
  const ranAtStart = current.atStart?.runs.get(queryKey(containerStartsQuery(current.layout).argv))?.output.includes(id) === true;
  return paths.some((path) => {
    const state = observedPath(current, path);
    return state.type === 'missing' || state.changed > started || (ranAtStart && current.written?.has(path) === true);
  });
}

const startLinePattern = /^(\d{1,12}(?:\.\d{1,12})?) \S*\/([0-9a-f]{64})$/;

/** Returns the listed containers that are running, newest first. Other lines are ignored. */
export function parseRunningContainers(ids: CommandResult | undefined, starts: CommandResult | undefined): RunningContainer[] {
  if (ids?.status !== 0 || starts === undefined) return [];
  const listed = new Set(ids.output.split('\n'));
  return starts.output
    .split('\n')
    .flatMap((line) => {
      const [, started, id] = startLinePattern.exec(line) ?? [];
      return started !== undefined && id !== undefined && listed.has(id) ? [{ id, started: Number(started) }] : [];
    })
    .sort((a, b) => b.started - a.started);
}

/**
 * Prints the flags that the control plane's containers were started with, from their OCI runtime specs: one line each, with the
 * container's directory and its arguments as JSON.
 */
export const flagsQuery = (layout: HostLayout): ResourceQuery => ({
  seconds: 15,
  argv: [
    ...['find', containerBundles(layout), '-mindepth', '2', '-maxdepth', '2', '-name', 'config.json'],
    ...['-exec', 'grep', '-H', '-o', String.raw`"args":\["kube-.*\],"env":\[`, '{}', '+'],
  ],
});

const specLinePattern = /^\S*\/([0-9a-f]{64})\/config\.json:"args":(\[.*\]),"env":\[$/;
const flagsSchema = z.array(z.string());

/** Parses a container's flags, without the binary; undefined if they are unknown. */
export function parseContainerFlags(result: CommandResult | undefined, id: string): readonly string[] | undefined {
  for (const line of result?.output.split('\n') ?? []) {
    const [, containerId, text = ''] = specLinePattern.exec(line) ?? [];
    if (containerId === id) return flagsSchema.safeParse(tryParseJson(text)).data?.slice(1);
  }
  return undefined;
}
