import type { NewHost } from '../../../shared/contract/operations.ts';
import { problem, ProblemError } from '../../../shared/problems/problem.ts';
import { draftOf } from '../../../shared/spec/draft/draft-of.ts';
import type { Draft, NodeDraft } from '../../../shared/spec/draft/draft.ts';
import { specOf } from '../../../shared/spec/draft/spec.ts';
import { presentSpec } from '../workspace/present-spec.ts';
import { specIn } from '../workspace/spec-text.ts';
import type { Workspace } from '../workspace/workspace.ts';
import { currentDraft } from './drafts.ts';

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
