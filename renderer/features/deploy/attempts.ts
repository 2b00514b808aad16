import type { RunSummary } from '../../../shared/contract/runs.ts';

/**
 * A run and those before it that it has continued: of the same operation, and none of them succeeded.
 * @param runs newest first
 */
export function attemptsUpTo(runs: readonly RunSummary[], id: string | undefined): readonly RunSummary[] {
  const at = runs.findIndex((run) => run.id === id);
  const [last, ...earlier] = at < 0 ? [] : runs.slice(at);
  if (last === undefined) return [];
  const other = earlier.findIndex(({ operation, outcome }) => operation !== last.operation || outcome === 'success');
  return [last, ...(other < 0 ? earlier : earlier.slice(0, other))];
}
