import { cp } from 'node:fs/promises';
import { join } from 'node:path';
import { layout } from '../../../shared/model/layout.ts';
import { sharedDirectories } from '../../../shared/operations/planner/owned-paths.ts';
import { problem, ProblemError } from '../../../shared/problems/problem.ts';
import { resolveNode } from '../../../shared/spec/resolve.ts';
import { openWorkspace } from '../workspace/workspace.ts';
import { Practice } from './practice.fixture.ts';

/** Another operator, with a copy of the workspace as it is now. Closing the first one closes both. */
export async function copyWorkspace(practice: Practice): Promise<Practice> {
  const dir = join(practice.folder, 'copy');
  await cp(practice.workspace.dir, dir, { recursive: true });
  return new Practice(practice.folder, practice.hosts, await openWorkspace(dir), practice.transport);
}

/** Makes SSH fail to the hosts that are in this set at the time, while they go on running. */
export function blockSsh(practice: Practice, blocked: ReadonlySet<string>): void {
  const simulatedTransport = (host: string) => {
    if (!blocked.has(host)) return practice.hosts.transport(host);
    throw new ProblemError(problem('ssh.unreachable', { address: host, port: 22, reason: 'timeout' }, { host }));
  };
  practice.operator = { ...practice.operator, simulatedTransport };
}

/** The codes of the problems that an attempt was refused with; undefined if it was not. */
export const collectProblemCodes = (attempt: Promise<unknown>): Promise<string[] | undefined> =>
  attempt.then(
    () => undefined,
    (error: unknown) =>
      error instanceof ProblemError
        ? error.problems.map(({ code }) => code)
        : Promise.reject(new Error('not a refusal', { cause: error })),
  );

/** Paths for files that do not belong to Barque, next to and inside every directory that it uses on a host. */
export function sitePaths({ spec }: Pick<Practice, 'spec'>, name: string): string[] {
  const [row] = spec.nodes;
  const node = row ? { ...resolveNode(spec, row), master: true } : undefined;
  const directories = [...(node ? sharedDirectories(spec, node) : []), layout.state, '/opt/barque', `${layout.state}/containerd`];
  return directories.flatMap((directory) => [`${directory}/${name}`, `${directory}.${name}`]);
}
