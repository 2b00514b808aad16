import { type PendingChange, pendingChanges, type PermanentSetting, permanentSettings } from '../../../shared/cluster/pending.ts';
import { type ClusterRecord, recordSchema } from '../../../shared/cluster/record.ts';
import type { ClusterSpec } from '../../../shared/spec/cluster-spec.ts';
import { specToDraft } from '../../../shared/spec/draft/from-spec.ts';
import { allocateRowKeys } from '../../../shared/spec/draft/row-keys.ts';
import type { Draft } from '../../../shared/spec/draft/draft.ts';
import { draftToSpec } from '../../../shared/spec/draft/to-spec.ts';
import { buildNodeIdentity } from '../cluster/record.ts';
import { readClusterCondition } from '../workspace/condition.ts';
import { latestDeployRequest } from '../workspace/journal/run-request.ts';
import { wasDeployed } from '../workspace/journal/was-deployed.ts';
import { readRecord } from '../workspace/record.ts';
import { parseSpecOrThrow } from '../workspace/spec-text.ts';
import type { Workspace } from '../workspace/workspace.ts';
import { currentDraft } from './drafts.ts';

/**
 * How the saved draft (the wizard's form data) differs from the deployed cluster. `isInvalid`: the draft is not a valid spec;
 * `permanent`: the settings that cannot be changed after the first deployment.
 */
export interface Pending {
  readonly changes: PendingChange[];
  readonly isInvalid: boolean;
  readonly permanent: PermanentSetting[];
}

/** The changes that applying the saved draft would make. Contacts no host. @throws {ProblemError} `workspace.*` */
export async function listPendingChanges(workspace: Workspace): Promise<Pending> {
  const parsed = draftToSpec(await currentDraft(workspace));
  if ('problems' in parsed) return { changes: [], isInvalid: true, permanent: [] };
  if (!(await wasDeployed(workspace))) return { changes: [], isInvalid: false, permanent: permanentSettings(parsed.spec) };
  return { changes: pendingChanges(parsed.spec, await readAppliedRecord(workspace)), isInvalid: false, permanent: [] };
}

/** Reads the cluster's record. The first release wrote none, so one is derived from its stored spec. */
async function readAppliedRecord(workspace: Workspace): Promise<ClusterRecord> {
  const record = await readRecord(workspace.dir);
  if (record) return record;
  const spec = parseSpecOrThrow(await workspace.readSpec());
  const nodes = spec.nodes.map((node) => buildNodeIdentity(spec, node, node.hostname ?? node.name, true, { at: 0, hosts: [] }));
  return deployedClusterRecord(spec, nodes, '');
}

const deployedClusterRecord = (spec: ClusterSpec, nodes: ClusterRecord['nodes'], bootstrapMaster: string): ClusterRecord => ({
  schema: recordSchema,
  stage: 'deployed',
  founder: bootstrapMaster,
  nodes,
  spec,
});

/**
 * Resets the draft to the cluster's applied settings, and returns it. Keeps the logins, and the nodes that have begun to join or
 * are being replaced: Barque could not reach them otherwise.
 * @throws {ProblemError} `workspace.*`
 */
export async function discardPending(workspace: Workspace): Promise<Draft> {
  const [edited, record] = [await currentDraft(workspace), await readAppliedRecord(workspace)];
  const stored = parseSpecOrThrow(await workspace.readSpec());
  // prefer the stored spec unless its apply has failed: the record's spec also contains defaults that nobody typed
  const isApplied = pendingChanges(stored, record).every(({ kind }) => kind === 'add-node');
  const nodes = stored.nodes.map((node) => record.spec.nodes.find(({ name }) => name === node.name) ?? node);
  const spec: ClusterSpec = isApplied ? stored : { ...record.spec, nodes };
  const condition = await readClusterCondition(workspace);
  const replaced = condition?.kind === 'replacement-unfinished' ? condition.nodes : [];
  const applied = specToDraft(spec);
  const deployed = edited.kubernetes === applied.kubernetes ? undefined : await latestDeployRequest(workspace);
  // keep the nodes' keys: the names of a node's secrets are derived from them
  const keys = allocateRowKeys([...edited.nodes, ...applied.nodes], applied.nodes.length);
  const draftNodes = applied.nodes.map((node, i) => {
    const editedNode = edited.nodes.find(({ name }) => name === node.name);
    if (editedNode === undefined) return { ...node, key: keys[i] ?? node.key };
    if (replaced.includes(node.name)) return editedNode;
    const isSameHost = (editedNode.nodeAddress || editedNode.address) === (node.nodeAddress || node.address);
    const { key, address, port, nodeAddress, access } = editedNode;
    return { ...node, key, access, ...(isSameHost && { address, port, nodeAddress }) };
  });
  const { access, bastion } = edited;
  const draft = {
    ...applied,
    nodes: draftNodes,
    access,
    bastion,
    bundle: deployed?.bundle ?? edited.bundle,
    accepted: edited.accepted,
  };
  await workspace.saveDraft(draft);
  return draft;
}
