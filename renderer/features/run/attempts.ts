import type { RunSummary } from '../../../shared/contract/runs.ts';

/**
 * Returns a run and the earlier attempts that it resumed: the preceding unsuccessful runs of the same operation.
 * @param runs newest first
 */
export function attemptsUpTo(runs: readonly RunSummary[], id: string | undefined): readonly RunSummary[] {
  const index = runs.findIndex((run) => run.id === id);
  const [last, ...earlier] = index < 0 ? [] : runs.slice(index);
  if (last === undefined) return [];
  const boundary = earlier.findIndex(({ operation, outcome }) => operation !== last.operation || outcome === 'success');
  return [last, ...(boundary < 0 ? earlier : earlier.slice(0, boundary))];
}
