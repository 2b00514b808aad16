import { type PendingChange, pendingChanges, type PermanentSetting, permanentSettings } from '../../../shared/cluster/pending.ts';
import { type ClusterRecord, recordSchema } from '../../../shared/cluster/record.ts';
import type { ClusterSpec } from '../../../shared/spec/cluster-spec.ts';
import { draftOf } from '../../../shared/spec/draft/draft-of.ts';
import { freeKey } from '../../../shared/spec/draft/follow.ts';
import type { Draft } from '../../../shared/spec/draft/draft.ts';
import { specOf } from '../../../shared/spec/draft/spec.ts';
import { identity } from '../cluster/record.ts';
import { conditionOf } from '../workspace/condition.ts';
import { latestDeployRequest } from '../workspace/journal/run-request.ts';
import { wasFinished } from '../workspace/journal/was-finished.ts';
import { readRecord } from '../workspace/record.ts';
import { specIn } from '../workspace/spec-text.ts';
import type { Workspace } from '../workspace/workspace.ts';
import { currentDraft } from './drafts.ts';

export interface Pending {
  readonly changes: PendingChange[];
  readonly isInvalid: boolean;
  readonly permanent: PermanentSetting[];
}

/** What the saved draft asks for. Contacts no host. @throws {ProblemError} `workspace.*` */
export async function pendingIn(workspace: Workspace): Promise<Pending> {
  const typed = specOf(await currentDraft(workspace));
  if ('problems' in typed) return { changes: [], isInvalid: true, permanent: [] };
  if (!(await wasFinished(workspace))) return { changes: [], isInvalid: false, permanent: permanentSettings(typed.spec) };
  return { changes: pendingChanges(typed.spec, await appliedIn(workspace)), isInvalid: false, permanent: [] };
}

/** The first release kept no record: its stored spec stands for one. */
async function appliedIn(workspace: Workspace): Promise<ClusterRecord> {
  const record = await readRecord(workspace.dir);
  if (record) return record;
  const spec = specIn(await workspace.readSpec());
  const nodes = spec.nodes.map((row) => identity(spec, row, row.hostname ?? row.name, true, { at: 0, hosts: [] }));
  return { schema: recordSchema, stage: 'standing', founder: '', nodes, spec };
}

/**
 * Sets the draft back to what the cluster runs with, and returns it. Logins stay, and so do the rows of nodes that have begun to join or
 * are being replaced: Barque could not reach them otherwise.
 * @throws {ProblemError} `workspace.*`
 */
export async function discardPending(workspace: Workspace): Promise<Draft> {
  const [typed, record] = [await currentDraft(workspace), await appliedIn(workspace)];
  const stored = specIn(await workspace.readSpec());
  // the stored spec is that of the latest apply, which may have failed; the record's has defaults that nobody typed
  const isApplied = pendingChanges(stored, record).every(({ kind }) => kind === 'add-node');
  const nodes = stored.nodes.map((row) => record.spec.nodes.find(({ name }) => name === row.name) ?? row);
  const spec: ClusterSpec = isApplied ? stored : { ...record.spec, nodes };
  const condition = await conditionOf(workspace);
  const replaced = condition?.kind === 'replacement-unfinished' ? condition.nodes : [];
  const applied = draftOf(spec);
  const deployed = typed.kubernetes === applied.kubernetes ? undefined : await latestDeployRequest(workspace);
  // names of a row's secrets follow from its key
  const keys = new Set(typed.nodes.map(({ key }) => key));
  const rows = applied.nodes.map((row) => {
    const own = typed.nodes.find(({ name }) => name === row.name);
    if (own === undefined) return { ...row, key: freeKey(keys) };
    if (replaced.includes(row.name)) return own;
    const isSameHost = (own.nodeAddress || own.address) === (row.nodeAddress || row.address);
    const { key, address, port, nodeAddress, access } = own;
    return { ...row, key, access, ...(isSameHost && { address, port, nodeAddress }) };
  });
  const { access, bastion } = typed;
  const draft = { ...applied, nodes: rows, access, bastion, bundle: deployed?.bundle ?? typed.bundle, accepted: typed.accepted };
  await workspace.keepDraft(draft);
  return draft;
}
