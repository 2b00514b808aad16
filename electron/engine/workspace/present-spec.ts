import { isDeepStrictEqual } from 'node:util';
import { specOf } from '../../../shared/spec/draft/spec.ts';
import type { ClusterSpec } from '../../../shared/spec/cluster-spec.ts';
import { withAccessOf } from '../../../shared/spec/with-access.ts';
import { yaml } from '../../../shared/model/text/yaml.ts';
import { specIn } from './spec-text.ts';
import type { Workspace } from './workspace.ts';

/**
 * The text of the spec that was applied last, with the logins and addresses that were typed in the window since: those only say how hosts are
 * reached, so nobody deploys because of them.
 * @param also names of rows that are only in the draft, and are needed too
 * @throws {ProblemError} `workspace.broken`, `spec.*`
 */
export async function presentSpec(
  workspace: Pick<Workspace, 'readSpec' | 'readDraft'>,
  also: readonly string[] = [],
): Promise<string> {
  const text = await workspace.readSpec();
  const draft = await workspace.readDraft();
  const typed = draft && specOf(draft);
  if (typed === undefined || 'problems' in typed) return text;
  const applied = specIn(text);
  const present = withAccessOf(applied, typed.spec, also);
  return isDeepStrictEqual(waysIn(present), waysIn(applied)) ? text : yaml(present);
}

const waysIn = ({ access, nodes }: ClusterSpec) => [
  access,
  ...nodes.map(({ address, port, access: own }) => [address, port, own]),
];
