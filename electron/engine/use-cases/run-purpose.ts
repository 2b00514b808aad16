import { pendingChanges } from '../../../shared/cluster/pending.ts';
import type { AnyRequest } from '../../../shared/operations/requests.ts';
import type { ClusterSpec } from '../../../shared/spec/cluster-spec.ts';
import { readClusterCondition } from '../workspace/condition.ts';
import { readRecord } from '../workspace/record.ts';
import type { Workspace } from '../workspace/workspace.ts';

/**
 * Labels an apply on a deployed cluster with its purpose: change, add nodes or replace. Other requests are unchanged.
 * @throws {ProblemError} `workspace.*`
 */
export async function withPurpose(workspace: Workspace, spec: ClusterSpec, request: AnyRequest): Promise<AnyRequest> {
  if (request.operation !== 'deploy') return request;
  const record = await readRecord(workspace.dir);
  if (record?.stage !== 'deployed') return request;
  const changes = pendingChanges(spec, record);
  const nodes = changes.flatMap((change) => (change.kind === 'add-node' ? change.node : []));
  if (nodes.length === 0) return { ...request, purpose: changes.length > 0 ? 'change' : undefined, nodes: undefined };
  const isReplacement = (await readClusterCondition(workspace))?.kind === 'replacement-unfinished';
  return { ...request, purpose: isReplacement ? 'replace' : 'add-nodes', nodes };
}
