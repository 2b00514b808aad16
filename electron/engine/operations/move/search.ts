import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import type { ClusterRecord } from '../../../../shared/cluster/record.ts';
import { adminKubectl } from '../../../../shared/model/host-layout.ts';
import { listOldObjects, type OldAddresses, selectSearchedTypes } from '../../../../shared/operations/move/old-addresses.ts';
import { problem, type Problem } from '../../../../shared/problems/problem.ts';
import type { Node } from '../../node/node.ts';
import { run } from '../../node/verbs.ts';
import { writeDurably } from '../../util/durable-file.ts';
import type { Workspace } from '../../workspace/workspace.ts';

const maxOutputBytes = 8 * 1024 * 1024;
const maxShownObjects = 20;

/** Only matching objects leave the master. The status is grep's or head's, so a failure of kubectl shows in its errors alone. */
const script = `"$@" | grep -E "$0" | head -c ${maxOutputBytes}`;

/** Lists the objects that still name an old address, in `exports` and as notices. Changes nothing in the cluster. */
export async function searchOldAddresses(
  workspace: Workspace,
  master: Node,
  old: OldAddresses,
  signal: AbortSignal,
): Promise<Problem[]> {
  const kubectl = (...args: readonly string[]) => adminKubectl(master.layout, '--request-timeout=20s', ...args);
  // it fails if an aggregated API is still down, and prints the other types
  const [types] = await master.request([run(60, kubectl('api-resources', '--verbs=list', '-o', 'name'))], signal);
  const searched = selectSearchedTypes(types.output);
  if (searched.length === 0) return [problem('move.search-incomplete', {})];
  const get = kubectl('get', searched.join(), '--all-namespaces', '-o', 'jsonpath={range .items[*]}{@}{"\\n"}{end}');
  const [{ status, output, errors }] = await master.request([run(120, ['sh', '-c', script, old.pattern, ...get])], signal);
  const objects = listOldObjects(output, old);
  const path = join(workspace.exports, 'old-addresses.txt');
  await (objects.length > 0 ? writeDurably(path, `${objects.join('\n')}\n`, 0o600) : rm(path, { force: true }));
  const isComplete =
    status === 0 && !/^(error|unable|the connection)/im.test(errors) && Buffer.byteLength(output) < maxOutputBytes;
  return [
    ...(objects.length > 0
      ? [problem('move.old-objects', { objects: objects.slice(0, maxShownObjects), count: objects.length, path })]
      : []),
    ...(isComplete ? [] : [problem('move.search-incomplete', {})]),
  ];
}

/** Names the Nodes that joined without Barque. They are not known before the move, while the API is down. */
export async function findUnmanagedNodes(
  master: Node,
  { nodes: recorded }: ClusterRecord,
  signal: AbortSignal,
): Promise<Problem[]> {
  const get = adminKubectl(master.layout, '--request-timeout=20s', 'get', 'nodes', '-o', 'name');
  const [{ status, output }] = await master.request([run(60, get)], signal);
  if (status !== 0) return [problem('move.search-incomplete', {})];
  const hostnames = new Set(recorded.map(({ hostname }) => hostname));
  const nodes = output.match(/(?<=^node\/)[a-z0-9.-]{1,253}$/gm)?.filter((name) => !hostnames.has(name)) ?? [];
  return nodes.length === 0 ? [] : [problem('move.unmanaged-nodes', { nodes })];
}
