import type { ClusterRecord } from '../../../../shared/cluster/record.ts';
import {
  parseRecoveredMember,
  recoveryPaths,
  type SnapshotCandidates,
  type SnapshotChoice,
} from '../../../../shared/operations/restore/recover-etcd.ts';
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
  (
    { nodes }: Pick<Fleet, 'nodes'>,
    requestedAt: string,
    { seen, nodes: recorded }: ClusterRecord,
    choose: (candidates: SnapshotCandidates) => SnapshotChoice,
  ): NonNullable<ResourceHandlers['newest-snapshot']> =>
  async ({ path, masters }, { node, signal, emit }) => {
    const { directory, snapshot, result, keep } = recoveryPaths(requestedAt);
    const members = masters.flatMap((name) => nodes.get(name) ?? []);
    const recordedEtcdHosts = recorded.flatMap(({ name, etcd }) => (etcd ? [name] : []));
    const readResult = async (member: Node) => {
      const [content, [marker]] = await member.request([read(result, maxResultBytes), statPaths([keep])], signal);
      const text = content?.toString('utf8') ?? '';
      return { member, text, data: parseRecoveredMember(member.host, text, recordedEtcdHosts), isKept: marker?.type === 'file' };
    };
    const results = await Promise.all(members.map(readResult));
    const choice = choose({
      etcdHosts: masters,
      seen,
      keepPath: keep,
      skipped: recordedEtcdHosts.filter((name) => !masters.includes(name)),
      data: results.flatMap(({ data }) => data ?? []),
      kept: results.filter(({ isKept }) => isKept).map(({ member }) => member.host),
    });
    if ('refused' in choice) {
      // no member was restored yet, so a resumed run may try this one again
      const ownFailure = results.find(({ member, data }) => member.host === node.host && data === undefined);
      if (ownFailure) await node.request([remove(result, 'own')], signal);
      const evidence = ownFailure ? extractEvidence(ownFailure.text, 30) : [];
      throw new ProblemError({ ...choice.refused, host: node.host, evidence });
    }
    for (const line of choice.lines) emit({ type: 'step-output', line });
    const source = nodes.get(choice.source);
    if (source === undefined) throw new Error('a result was read from a master that is not connected');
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
