import { isDeepStrictEqual } from 'node:util';
import { draftOf } from '../../../shared/spec/draft/draft-of.ts';
import type { Draft } from '../../../shared/spec/draft/draft.ts';
import { following } from '../../../shared/spec/draft/follow.ts';
import { specOf } from '../../../shared/spec/draft/spec.ts';
import type { ClusterSpec } from '../../../shared/spec/cluster-spec.ts';
import { parseSpec } from '../../../shared/spec/parse.ts';
import type { Workspace } from './workspace.ts';

type Kept = Pick<Workspace, 'readSpec' | 'keepSpec' | 'readDraft' | 'keepDraft'>;

/**
 * Stores the spec that is applied now, and makes its changes in the draft too: the window would otherwise offer to bring back what the
 * command line has changed. What was typed into other fields and not applied yet stays.
 * @throws {ProblemError} `workspace.broken`, `workspace.unusable`
 */
export async function saveApplied(workspace: Kept, text: string, order: Pick<Draft, 'bundle' | 'accepted'>): Promise<void> {
  // a damaged draft must not prevent a deployment
  const draft = await workspace.readDraft().catch(() => undefined);
  const before = parseSpec(await workspace.readSpec().catch(() => ''), 'stored');
  await workspace.keepSpec(text);
  const after = parseSpec(text, 'stored');
  if (draft === undefined || !('spec' in before && 'spec' in after)) return;
  if (isDraftOf(draft, after.spec) || isDeepStrictEqual(before.spec, after.spec)) return;
  const next = isDraftOf(draft, before.spec) ? draftOf(after.spec) : following(draft, before.spec, after.spec);
  await workspace.keepDraft({ ...next, ...order });
}

function isDraftOf(draft: Draft, spec: ClusterSpec): boolean {
  const typed = specOf(draft);
  return 'spec' in typed && isDeepStrictEqual(typed.spec, spec);
}
