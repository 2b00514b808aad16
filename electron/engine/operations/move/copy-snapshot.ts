import { chooseNewestLog, parseLogPosition, recoveryPaths } from '../../../../shared/operations/move/recover-etcd.ts';
import { problem, ProblemError } from '../../../../shared/problems/problem.ts';
import type { Fleet } from '../../hosts/fleet.ts';
import type { Node } from '../../node/node.ts';
import { install, read, remove, runMutatingCommand, statPaths, uploadBlob } from '../../node/verbs.ts';
import type { ResourceHandlers } from '../../resources/context.ts';
import { Progress } from '../../resources/progress.ts';
import { extractEvidence } from '../../ssh/evidence.ts';

const chunkBytes = 4 * 1024 * 1024;
const maxResultBytes = 16 * 1024;

/** Returns the handler that gives a master the newest member's snapshot. It passes through this process, and is not stored. */
export const copyNewestSnapshot =
  ({ nodes }: Pick<Fleet, 'nodes'>, requestedAt: string): NonNullable<ResourceHandlers['newest-snapshot']> =>
  async ({ path, masters }, { node, signal, emit }) => {
    const { directory, snapshot, result } = recoveryPaths(requestedAt);
    const members = masters.flatMap((name) => nodes.get(name) ?? []);
    const readResult = async (member: Node) => {
      const [content] = await member.request([read(result, maxResultBytes)], signal);
      return [member.host, content?.toString('utf8') ?? ''] as const;
    };
    const results = new Map(await Promise.all(members.map(readResult)));
    const source = nodes.get(chooseNewestLog(results) ?? '');
    const failed = [...results].filter(([, text]) => parseLogPosition(text) === undefined);
    if (source === undefined) {
      // no member was restored yet, so a resumed run may try this one again
      const isOwnFailure = failed.some(([host]) => host === node.host);
      if (isOwnFailure) await node.request([remove(result, 'own')], signal);
      const params = { hosts: failed.map(([host]) => host), masters: masters.length };
      const evidence = isOwnFailure ? extractEvidence(results.get(node.host) ?? '', 30) : [];
      throw new ProblemError(problem('move.no-majority', params, { host: node.host, evidence }));
    }
    for (const [host, text] of results) {
      const position = parseLogPosition(text);
      const state = position ? `term ${position.term}, index ${position.index}` : 'unreadable';
      emit({ type: 'step-output', line: `${host}: ${state}${host === source.host ? ' (newest)' : ''}` });
    }
    if (source === node) {
      await node.request([remove(path, 'own'), runMutatingCommand(['ln', snapshot, path])], signal);
      return;
    }
    const [[file]] = await source.request([statPaths([snapshot])], signal);
    const missing = () => {
      const params = { resource: `file ${snapshot}`, aspect: 'type', found: 'missing', wanted: 'file' };
      return new ProblemError(problem('resource.not-in-place', params, { host: source.host }));
    };
    if (file?.type !== 'file') throw missing();
    const { size, digest } = file;
    async function* open(from: Node): AsyncGenerator<Buffer> {
      for (let offset = 0; offset < size; offset += chunkBytes) {
        const length = Math.min(chunkBytes, size - offset);
        const [chunk] = await from.request([read(snapshot, length, offset)], signal);
        if (chunk?.length !== length) throw missing();
        yield chunk;
      }
    }
    const payload = { size, open: () => open(source), progress: new Progress(emit).transfer(size) };
    await node.request([uploadBlob(digest, 'none', payload, directory)], signal);
    await node.request([install(path, digest, 'own', 0o600, directory)], signal);
  };
