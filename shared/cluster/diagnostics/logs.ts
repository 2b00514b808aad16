import { z } from 'zod';
import { tryParseJson } from '../../model/text/json.ts';
import type { HostLayout } from '../../model/host-layout.ts';
import type { ServiceLog } from '../node-details.ts';
import { type ContainerName, containerName, formatContainerName } from './log-source.ts';

// Logs are read from the journal and from the kubelet's files, so they need neither an API server nor a running kubelet.

/** The log file of one run of a container: DIRECTORY/NAMESPACE_POD_UID/CONTAINER/RESTARTS.log. */
export interface LogFile extends ContainerName {
  readonly path: string;
  /** It changes when the kubelet rotates the file. */
  readonly inode: string;
  readonly size: number;
}

/** Lists the log files of all pods of a node. @param directory the kubelet's `podLogsDir` */
export const logFilesQuery = (directory: string, followsLinks = false): string[] => [
  ...[
    'find',
    ...(followsLinks ? ['-L'] : []),
    `${directory}/`,
    '-mindepth',
    '3',
    '-maxdepth',
    '3',
    '-type',
    'f',
    '-name',
    '*.log',
  ],
  ...['-printf', '%T@ %i %s %P\\n'],
];

const fileLine = /^(\d{1,12})(?:\.\d{1,12})? (\d{1,20}) (\d{1,15}) (([^_/]+)_([^_/]+)_[\w-]{1,64}\/([^/]+)\/(\d{1,9})\.log)$/;
const maxFiles = 5000;

/** Parses the output of `logFilesQuery`. The newest file comes first. */
export const parseLogFiles = (directory: string, answer: string): LogFile[] =>
  answer
    .split('\n')
    .flatMap((line) => {
      const [, modified, inode = '', size, path = '', namespace, pod, container, restarts] = fileLine.exec(line) ?? [];
      const name = containerName.safeParse({ namespace, pod, container }).data;
      const file = name && { ...name, path: `${directory}/${path}`, inode, size: Number(size) };
      return file ? [{ file, modified: Number(modified), restarts: Number(restarts) }] : [];
    })
    .sort((a, b) => b.modified - a.modified || b.restarts - a.restarts)
    .slice(0, maxFiles)
    .map(({ file }) => file);

/** The containers that have a log, each once, by name. */
export const listContainers = (files: readonly LogFile[]): ContainerName[] =>
  [...new Map(files.map((file) => [formatContainerName(file), file]))]
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([, { namespace, pod, container }]) => ({ namespace, pod, container }));

const criLine = /^(\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d)(?:\.\d{1,9})?(Z|[+-]\d\d:\d\d) (stdout|stderr) ([FP])\S*(?: (.*))?$/s;

/**
 * Turns lines in the CRI's format (TIME STREAM F|P TEXT) into TIME TEXT. The runtime splits a long line into parts (P), which are
 * joined again, so that a secret is masked whole.
 */
export function parseContainerLog(text: string): string[] {
  const lines: string[] = [];
  const unfinished = new Map<string, number>();
  for (const line of text.split('\n').filter((one) => one !== '')) {
    const [, time, zone = '', stream = '', tag, message = ''] = criLine.exec(line) ?? [];
    const index = unfinished.get(stream) ?? lines.length;
    lines[index] = time === undefined ? line : `${lines[index] ?? `${time}${zone} `}${message}`;
    if (tag === 'P') unfinished.set(stream, index);
    else unfinished.delete(stream);
  }
  return lines;
}

const dockerLine = z.object({ log: z.string(), stream: z.string(), time: z.string() });

/** Turns the lines of Docker's json-file driver into the CRI's format. Other lines stay as they are. */
export const dockerToCri = (text: string): string =>
  text.replace(/^\{.*\}$/gm, (line) => {
    const { log, stream, time } = dockerLine.safeParse(tryParseJson(line)).data ?? {};
    return log === undefined ? line : `${time} ${stream} ${log.endsWith('\n') ? 'F' : 'P'} ${log.replace(/\r?\n$/, '')}`;
  });

/** journalctl's filter for a service; undefined if the service is a static pod. */
export const journalFilter = (layout: HostLayout, service: ServiceLog, isStacked: boolean): string[] | undefined =>
  ({
    kubelet: ['--unit', layout.kubeletUnit],
    containerd: ['--unit', layout.containerdUnit],
    etcd: isStacked ? undefined : ['--unit', layout.etcdUnit],
    'kube-apiserver': undefined,
    kernel: ['--dmesg'],
  })[service];

/** Prints the last lines of the journal, or those after a cursor. */
export const journalQuery = (filter: readonly string[], lines: number, cursor: string | undefined): string[] => [
  ...['journalctl', ...filter, '--lines', `${lines}`, '--no-pager', '--quiet', '--output', 'short-iso', '--show-cursor'],
  ...(cursor === undefined ? [] : [`--after-cursor=${cursor}`]),
];

/** Parses the output of `journalQuery`. Without entries there may be no cursor. */
export function parseJournal(answer: string): { readonly lines: string[]; readonly cursor: string | undefined } {
  const all = answer.split('\n').filter((line) => line !== '' && line !== '-- No entries --');
  const [, cursor] = /^-- cursor: ([\w=;]{1,400})$/.exec(all.at(-1) ?? '') ?? [];
  return { lines: cursor === undefined ? all : all.slice(0, -1), cursor };
}
