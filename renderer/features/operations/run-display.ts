import type { RunResult } from '../../../shared/operations/dialog.ts';
import { allOperations, operationOf, type RunName, type RunOperation } from '../../../shared/operations/requests.ts';

export type NamedRun = RunName & { readonly operation: RunOperation };

/** Infers a run's operation from the title of its first step: Barque's first release did not store the operation. */
export function inferOperation(firstStep = ''): RunOperation {
  // `unnamedRuns` lists the first-step titles that identify an operation; 'default' takes all other runs
  const found =
    allOperations.find(({ display }) => typeof display?.unnamedRuns === 'object' && display.unnamedRuns.includes(firstStep)) ??
    allOperations.find(({ display }) => display?.unnamedRuns === 'default');
  if (found === undefined) throw new Error('no operation is the default for unnamed runs');
  return found.request.shape.operation.value;
}

/** What to show after a successful run, as declared by its operation. */
export function runResultDisplay({ operation, variant }: NamedRun): RunResult {
  const { result, variantResults } = operationOf({ operation }).display ?? {};
  return (variant === undefined ? result : variantResults?.[variant]) ?? {};
}

/** The page that follows a successful run. */
export const nextPage = (run: NamedRun): NonNullable<RunResult['next']> =>
  runResultDisplay(run).next ?? (run.nodes?.length ? 'node-status' : 'overview');
