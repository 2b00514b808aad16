import { type DriftInput, possiblyEditedFiles } from '../../health/drift.ts';
import type { SiteNode } from '../../cluster/site.ts';
import { clean, keepEdits } from '../../plan/steps/node-lifecycle.ts';
import { type Problem, problem } from '../../problems/problem.ts';
import { discardedBeforeUpdate, keepCopies } from '../discarded.ts';
import { overwrites, type PendingChanges } from '../health-preflight.ts';
import type { StepDraft } from './step.ts';

export type NodeFiles = DriftInput & { readonly node: SiteNode };

export interface KeptEdits {
  /** They run before the operation's own steps. */
  readonly steps: StepDraft[];
  /** Adds to the warning about an overwritten edit where its copy is. */
  readonly withCopy: (warning: Problem) => Problem;
}

/** Copies each file that `steps` overwrite and that may hold a manual edit, so that no operation loses one. */
export function keepEditsFirst(examined: readonly NodeFiles[], changes: PendingChanges, steps: readonly StepDraft[]): KeptEdits {
  const kept = examined.flatMap((one) => {
    const { name: host } = one.node;
    const own = steps.filter(({ node }) => node.name === host);
    const [first] = own;
    // cleaning a host would delete the copies too
    if (first === undefined || own.some(({ kind }) => kind === clean)) return [];
    const files = possiblyEditedFiles(one)
      .filter(({ path }) => overwrites(changes, host, path))
      .map(({ path, digest }) => discardedBeforeUpdate(path, digest));
    return files.length > 0 ? [{ node: first.node, phase: first.phase, files }] : [];
  });
  return {
    steps: kept.map(({ node, phase, files }) => ({ phase, kind: keepEdits, node, resources: keepCopies('keep-edit', files) })),
    withCopy: (warning) => {
      const { code, host, params } = warning;
      const file = kept.find(({ node }) => node.name === host)?.files.find(({ path }) => path === params['path']);
      return code === 'drift.edit-overwritten' && file ? problem(code, { path: file.path, copy: file.copy }, { host }) : warning;
    },
  };
}
