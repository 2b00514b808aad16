import type { Diagnosis } from '../../health/diagnosis.ts';
import { clean, keepEdits } from '../../plan/steps/node-lifecycle.ts';
import { type Problem, problem } from '../../problems/problem.ts';
import { discardedBeforeUpdate, keepCopies } from '../discarded.ts';
import type { StepDraft } from './step.ts';

export interface KeptEdits {
  /** They run before the operation's own steps. */
  readonly steps: StepDraft[];
  /** Adds to the warning about an overwritten edit where its copy is. */
  readonly withCopy: (warning: Problem) => Problem;
}

/**
 * A manual edit must not hold up the removal of a lost master, or a restore. So such operations copy the edited files first.
 * @param warnings of the health preflight; they name the edits that `steps` overwrite
 */
export function keepEditsFirst(
  diagnoses: readonly Diagnosis[],
  warnings: readonly Problem[],
  steps: readonly StepDraft[],
): KeptEdits {
  const isAbout = ({ code, host, params }: Problem, edit: { readonly host: string; readonly path: string }): boolean =>
    code === 'drift.edit-overwritten' && host === edit.host && params['path'] === edit.path;
  // cleaning a host would delete the copies too
  const remaining = steps.filter(({ node }) => !steps.some((one) => one.kind === clean && one.node.name === node.name));
  const edits = diagnoses
    .flatMap(({ fix, problem: { host = '' } }) =>
      fix?.kind === 'file' && fix.digest !== undefined ? [{ host, ...discardedBeforeUpdate(fix.file.path, fix.digest) }] : [],
    )
    .filter((edit) => remaining.some(({ node }) => node.name === edit.host) && warnings.some((one) => isAbout(one, edit)));
  return {
    steps: [...Map.groupBy(edits, ({ host }) => host)].flatMap(([host, files]) => {
      const first = remaining.find(({ node }) => node.name === host);
      return first ? [{ phase: first.phase, kind: keepEdits, node: first.node, resources: keepCopies('keep-edit', files) }] : [];
    }),
    withCopy: (warning) => {
      const edit = edits.find((one) => isAbout(warning, one));
      return edit ? problem('drift.edit-overwritten', { path: edit.path, copy: edit.copy }, { host: edit.host }) : warning;
    },
  };
}
