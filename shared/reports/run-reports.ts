import type { RunOperation } from '../operations/requests.ts';
import { drillReport } from './drill/report.ts';
import type { RunReport } from './run-report.ts';
import type { RunState } from '../operations/run/state.ts';

/** The operations whose runs have a report of their own. */
export const runReports: Readonly<Partial<Record<RunOperation, RunReport>>> = { drill: drillReport };

/** The latest run of each of these operations that has results. */
export const latestRunReports = (runs: readonly RunState[]): { operation: string; report: RunReport; run: RunState }[] =>
  Object.entries(runReports).flatMap(([operation, report]) => {
    const run = runs.findLast(report.hasResults);
    return run ? [{ operation, report, run }] : [];
  });
