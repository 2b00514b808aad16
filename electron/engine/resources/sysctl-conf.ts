import { disabledLineMark } from '../../../shared/model/layout.ts';
import { assignmentOf, type SysctlConfResource } from '../../../shared/plan/resources/sysctl-conf.ts';
import { put } from '../node/verbs.ts';
import { ownershipOf, sha256 } from './documents.ts';
import { differs, type DiffInput, type QuickKind } from './kind.ts';
import { stateOf } from './path-state.ts';

const conflicts = ({ settings }: SysctlConfResource, line: string): boolean =>
  settings.some(({ key, value }) => {
    const start = new RegExp(assignmentOf(key)).exec(line)?.[0];
    return start !== undefined && line.slice(start.length).trim() !== value;
  });

/** Latin-1 keeps every byte. A link is left alone: writing would replace it with a file. */
const readLines = ({ path }: SysctlConfResource, current: DiffInput): string[] =>
  stateOf(current, path).type === 'file' ? (current.seen.files.get(path)?.toString('latin1').split('\n') ?? []) : [];

export const sysctlConf: QuickKind<SysctlConfResource> = {
  wants: ({ path }) => ({ paths: [path], files: [path] }),
  differences: (resource, current) => {
    const found = readLines(resource, current).filter((line) => conflicts(resource, line));
    return differs('conflicting lines', found.length === 0 ? 'none' : String(found.length), 'none');
  },
  changes: (resource, current) => {
    const { path } = resource;
    const state = stateOf(current, path);
    const before = current.seen.files.get(path);
    if (state.type !== 'file' || before === undefined) return [];
    const lines = readLines(resource, current).map((line) => (conflicts(resource, line) ? disabledLineMark + line : line));
    return [put(path, state.mode, Buffer.from(lines.join('\n'), 'latin1'), ownershipOf(path), sha256(before))];
  },
};
