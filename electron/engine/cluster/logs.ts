import { formatContainerName, logLimits, type LogSource } from '../../../shared/cluster/diagnostics/log-source.ts';
import {
  dockerToCri,
  journalFilter,
  journalQuery,
  type LogFile,
  logFilesQuery,
  parseContainerLog,
  parseJournal,
  parseLogFiles,
} from '../../../shared/cluster/diagnostics/logs.ts';
import type { HostLayout } from '../../../shared/model/host-layout.ts';
import { problem, ProblemError } from '../../../shared/problems/problem.ts';
import type { Node } from '../node/node.ts';
import { type CommandResult, read, run } from '../node/verbs.ts';
import { extractEvidence } from '../ssh/evidence.ts';

/** Tails a log: the first call returns its last lines, and each later call the new ones. The lines are not sanitised. */
export type LogReader = (node: Node, signal: AbortSignal) => Promise<string[]>;

export interface LogLocation {
  readonly layout: HostLayout;
  /** The kubelet's `podLogsDir`. */
  readonly directory: string;
  /** Whether etcd is a static pod. */
  readonly isStacked: boolean;
  /** The files are then links to Docker's own, in its format. */
  readonly isDocker?: boolean;
}

const timeoutSeconds = 20;

const commandError = ({ host }: Node, target: string, { status, errors }: CommandResult): ProblemError =>
  new ProblemError(problem('node.verb-failed', { verb: 'run', target, status }, { host, evidence: extractEvidence(errors, 10) }));

/** The log files of a node's containers, newest first. @throws {ProblemError} `ssh.*`, `node.*` */
export async function listLogFiles(node: Node, { directory, isDocker }: LogLocation, signal: AbortSignal): Promise<LogFile[]> {
  const [result] = await node.request([run(timeoutSeconds, logFilesQuery(directory, isDocker))], signal);
  // find also fails if the directory does not exist yet, or if the kubelet deletes a file meanwhile
  if (result.status !== 0 && !result.errors.includes('No such file')) throw commandError(node, 'find', result);
  return parseLogFiles(directory, result.output);
}

export function openLog(location: LogLocation, source: LogSource, tail: number): LogReader {
  if ('pod' in source) {
    const name = formatContainerName(source);
    return fileReader(location, { name, matches: (file) => formatContainerName(file) === name, ...source }, tail);
  }
  const { service } = source;
  const filter = journalFilter(location.layout, service, location.isStacked);
  if (filter) return journalReader(filter, tail);
  const matches = ({ namespace, container }: LogFile): boolean => namespace === 'kube-system' && container === service;
  return fileReader(location, { name: service, matches, previous: false }, tail);
}

function journalReader(filter: readonly string[], tail: number): LogReader {
  let cursor: string | undefined;
  return async (node, signal) => {
    const query = journalQuery(filter, cursor === undefined ? tail : logLimits.lines, cursor);
    const [result] = await node.request([run(timeoutSeconds, query)], signal);
    // some versions exit with 1, and print no error, if nothing matches
    if (result.status > 1 || (result.status === 1 && result.errors.trim() !== '')) throw commandError(node, 'journalctl', result);
    const journal = parseJournal(result.output);
    cursor = journal.cursor ?? cursor;
    return journal.lines;
  };
}

interface FileSelector {
  readonly name: string;
  readonly matches: (file: LogFile) => boolean;
  readonly previous: boolean;
}

/** Follows the newest file of a container, also across a restart and a rotation. */
function fileReader(location: LogLocation, { name: log, matches, previous }: FileSelector, tail: number): LogReader {
  let position: { readonly path: string; readonly inode: string; readonly offset: number } | undefined;

  async function readFrom(node: Node, { path, inode, size }: LogFile, offset: number, signal: AbortSignal): Promise<string[]> {
    const from = Math.max(offset, size - logLimits.bytes);
    const [found] = size > from ? await node.request([read(path, size - from, from)], signal) : [];
    const content = (found ?? Buffer.alloc(0)).subarray(0, logLimits.bytes);
    // only whole lines: the first may have been cut by the limit, and the last may still be written
    const [start, end] = [from > offset ? content.indexOf('\n') + 1 : 0, content.lastIndexOf('\n') + 1];
    position = { path, inode, offset: from + end };
    const text = content.toString('utf8', start, end);
    return parseContainerLog(location.isDocker ? dockerToCri(text) : text);
  }

  return async (node, signal) => {
    const files = (await listLogFiles(node, location, signal)).filter(matches);
    const selected = files[previous ? 1 : 0];
    if (position === undefined) {
      const code = files.length === 0 ? 'logs.not-found' : 'logs.no-previous';
      if (selected === undefined) throw new ProblemError(problem(code, { log }, { host: node.host }));
      return (await readFrom(node, selected, 0, signal)).slice(-tail);
    }
    if (previous || selected === undefined) return [];
    const { path, inode, offset } = position;
    const current = files.find((file) => file.path === path && file.inode === inode && file.size >= offset);
    // read the rest of the old file before the file of the restarted container
    const rest = current ? await readFrom(node, current, offset, signal) : [];
    return current === selected ? rest : [...rest, ...(await readFrom(node, selected, 0, signal))];
  };
}
