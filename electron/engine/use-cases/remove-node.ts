import type { NewHost } from '../../../shared/contract/operations.ts';
import { problem, ProblemError } from '../../../shared/problems/problem.ts';
import { draftOf } from '../../../shared/spec/draft/draft-of.ts';
import type { Draft, NodeDraft } from '../../../shared/spec/draft/draft.ts';
import { specOf } from '../../../shared/spec/draft/spec.ts';
import { presentSpec } from '../workspace/present-spec.ts';
import { specIn } from '../workspace/spec-text.ts';
import type { Workspace } from '../workspace/workspace.ts';
import { currentDraft } from './drafts.ts';
import { requestsOf } from '../workspace/journal/run-request.ts';
import { resolve } from 'node:path';
import { stillToLeave } from '../../../shared/operations/remove-node/still-to-leave.ts';
import type { AnyRequest } from '../../../shared/operations/requests.ts';
import type { Reaching } from '../hosts/reach.ts';
import type { RunOptions } from '../operations/runner.ts';
import { openHostKeys } from '../ssh/host-keys.ts';
import { readRecord } from '../workspace/record.ts';
import { kubernetesIn, applyRequest } from './run-requests.ts';

/**
 * The spec that the cluster runs with, and its draft, each with another host in a node's row. Nothing is stored.
 * @throws {ProblemError} `leave.unknown`, `spec.*`
 */
export async function withNewHost(
  workspace: Workspace,
  node: string,
  host: NewHost,
): Promise<{ readonly spec: string; readonly draft: Draft }> {
  const present = specIn(await presentSpec(workspace));
  const names = present.nodes.map(({ name }) => name);
  if (!names.includes(node)) throw new ProblemError(problem('leave.unknown', { node, nodes: names }));
  // the NIC of the lost host says nothing about the new one
  const moved = (row: NodeDraft): NodeDraft => (row.name === node ? { ...row, ...host, interface: '' } : row);
  const replaced = (draft: Draft): Draft => ({ ...draft, nodes: draft.nodes.map(moved) });
  const typed = specOf(replaced(draftOf(present)));
  if ('problems' in typed) throw new ProblemError(typed.problems[0].problem);
  return { spec: typed.text, draft: replaced(await currentDraft(workspace)) };
}

/** The nodes that earlier runs were to remove or replace. */
async function removedBefore(workspace: Workspace): Promise<string[]> {
  const names: string[] = [];
  for await (const { order } of requestsOf(workspace)) if (order.operation === 'leave') names.push(...order.nodes);
  return names;
}

/**
 * The runs that replace lost nodes: those that are still in the cluster leave, then an apply joins the hosts that their rows name
 * now. Take the next one only after a success.
 */
export async function* replacementRuns(
  { workspace, spec, reach, allowUnsigned }: Pick<RunOptions, 'workspace' | 'spec' | 'reach' | 'allowUnsigned'>,
  names: readonly string[],
  bundle: string,
  signal: AbortSignal,
): AsyncGenerator<{ readonly request: AnyRequest; readonly reach: Reaching['reach']; readonly isLast: boolean }, undefined> {
  const nodes = stillToLeave(names, spec, await readRecord(workspace.dir), await removedBefore(workspace));
  const apply = await applyRequest(workspace, bundle);
  if (nodes.length > 0) {
    // a bundle that cannot be read is reported while the lost node can still come back
    await kubernetesIn(bundle, signal);
    const successor = { bundle: resolve(bundle), accepted: apply.accepted, allowUnsigned };
    yield { request: { operation: 'leave', nodes, gone: 'replaced', successor }, reach, isLast: false };
  }
  // the lost host's key is forgotten
  yield { request: apply, isLast: true, reach: { ...reach, hostKeys: await openHostKeys(workspace.knownHosts) } };
}
