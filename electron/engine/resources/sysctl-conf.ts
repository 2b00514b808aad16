import { disabledLinePrefix } from '../../../shared/model/layout.ts';
import { assignmentPattern, type SysctlConfResource } from '../../../shared/plan/resources/sysctl-conf.ts';
import { put as writeFile } from '../node/verbs.ts';
import { classifyOwnership, sha256 } from './documents.ts';
import { differs, type DiffInput, type BatchedHandler } from './kind.ts';
import { observedPath } from './path-state.ts';

/** Whether a line sets one of the required sysctls to another value. */
const conflicts = ({ settings }: SysctlConfResource, line: string): boolean =>
  settings.some(({ key, value }) => {
    const start = new RegExp(assignmentPattern(key)).exec(line)?.[0];
    return start !== undefined && line.slice(start.length).trim() !== value;
  });

/** Latin-1 keeps every byte. A link is left alone: writing would replace it with a file. */
const readLines = ({ path }: SysctlConfResource, current: DiffInput): string[] =>
  observedPath(current, path).type === 'file' ? (current.observed.files.get(path)?.toString('latin1').split('\n') ?? []) : [];

/** Comments out the conflicting lines of a sysctl file. As a `BatchedHandler`, its write is batched with other resources. */
export const sysctlConf: BatchedHandler<SysctlConfResource> = {
  probes: ({ path }) => ({ paths: [path], files: [path] }),
  differences: (resource, current) => {
    const found = readLines(resource, current).filter((line) => conflicts(resource, line));
    return differs('conflicting lines', found.length === 0 ? 'none' : String(found.length), 'none');
  },
  changes: (resource, current) => {
    const { path } = resource;
    const state = observedPath(current, path);
    const before = current.observed.files.get(path);
    if (state.type !== 'file' || before === undefined) return [];
    const lines = readLines(resource, current).map((line) => (conflicts(resource, line) ? disabledLinePrefix + line : line));
    return [writeFile(path, state.mode, Buffer.from(lines.join('\n'), 'latin1'), classifyOwnership(path), sha256(before))];
  },
};
