import { z } from 'zod';
import { jsonIn } from '../../../shared/model/text/json.ts';
import { type HostLayout, ctr, containerBundles } from '../../../shared/model/host-layout.ts';
import type { CommandResult } from '../node/verbs.ts';
import type { ResourceQuery } from './seen.ts';

// containerd on the host is asked what is running, because it also answers when no API server does, or when our credentials are
// refused.

/** A container by the labels that the kubelet gives it; without any, all of Kubernetes. */
export interface ContainerName {
  readonly namespace?: string;
  /** The pod's name; any of its namespace where it is not given. */
  readonly pod?: string;
  /** The container's name; all containers if it is absent. */
  readonly container?: string;
}

/** A running container. `started` is in seconds since the epoch, by the host's clock. */
export interface Running {
  readonly id: string;
  readonly started: number;
}

/** Prints the ids of the containers with a name, including those that have ended. */
export const idsQuery = (layout: HostLayout, { namespace, pod, container }: ContainerName): ResourceQuery => ({
  seconds: 15,
  argv: ctr(
    layout,
    'containers',
    'ls',
    '--quiet',
    [
      ...(namespace === undefined ? [] : [`labels."io.kubernetes.pod.namespace"==${namespace}`]),
      ...(pod === undefined ? [] : [`labels."io.kubernetes.pod.name"==${pod}`]),
      // the sandboxes of the pods have no name, and are left out
      container === undefined
        ? 'labels."io.cri-containerd.kind"==container'
        : `labels."io.kubernetes.container.name"==${container}`,
    ].join(','),
  ),
});

/** Where the host sees the files of a running container. */
export const rootOf = (layout: HostLayout, { id }: Running): string => `${containerBundles(layout)}/${id}/rootfs`;
/** Prints when each running container started: the file with its process id is written then. */
export const startsQuery = (layout: HostLayout): ResourceQuery => ({
  seconds: 15,
  argv: ['find', containerBundles(layout), '-mindepth', '2', '-maxdepth', '2', '-name', 'init.pid', '-printf', '%T@ %h\\n'],
});

/** Prints the directory of each running container, whatever its runtime. */
export const tasksQuery = (layout: HostLayout): ResourceQuery => ({
  seconds: 15,
  argv: ['find', containerBundles(layout), '-mindepth', '1', '-maxdepth', '1'],
});

const start = /^(\d{1,12}(?:\.\d{1,12})?) \S*\/([0-9a-f]{64})$/;

/** The running ones among the listed containers, the latest first. Other lines are ignored. */
export function runningOf(ids: CommandResult | undefined, starts: CommandResult | undefined): Running[] {
  if (ids?.status !== 0 || starts === undefined) return [];
  const listed = new Set(ids.output.split('\n'));
  return starts.output
    .split('\n')
    .flatMap((line) => {
      const [, started, id] = start.exec(line) ?? [];
      return started !== undefined && id !== undefined && listed.has(id) ? [{ id, started: Number(started) }] : [];
    })
    .sort((a, b) => b.started - a.started);
}

/**
 * The flags that the control plane's containers were started with, from the specification that containerd keeps of each: a line with
 * the container's directory and its arguments as JSON.
 */
export const flagsQuery = (layout: HostLayout): ResourceQuery => ({
  seconds: 15,
  argv: [
    ...['find', containerBundles(layout), '-mindepth', '2', '-maxdepth', '2', '-name', 'config.json'],
    ...['-exec', 'grep', '-H', '-o', String.raw`"args":\["kube-.*\],"env":\[`, '{}', '+'],
  ],
});

const specification = /^\S*\/([0-9a-f]{64})\/config\.json:"args":(\[.*\]),"env":\[$/;
const flags = z.array(z.string());

/** The flags of a container, without its program; undefined if they are not known. */
export function flagsIn(answer: CommandResult | undefined, id: string): readonly string[] | undefined {
  for (const line of answer?.output.split('\n') ?? []) {
    const [, own, text = ''] = specification.exec(line) ?? [];
    if (own === id) return flags.safeParse(jsonIn(text)).data?.slice(1);
  }
  return undefined;
}
