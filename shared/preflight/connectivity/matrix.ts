import type { Language } from '../../model/language.ts';
import { notTriedReasons } from '../problems/connections.ts';
import { connectivityLabels } from './labels.ts';
import type { Gap, ConnectivityCheck } from './check.ts';

/** The most nodes that fit side by side on a page. */
const maxColumns = 10;

/** The symbol for each result. `none`: a node with itself, or two nodes that are in the cluster already. */
export const resultSymbols = { passed: '✓', failed: '✗', untried: '?', none: '–' } as const;
export type PairResult = keyof typeof resultSymbols;

/** A connectivity check as a localised table, for the UI and the report. */
export interface Matrix {
  readonly columns: readonly string[];
  readonly rows: readonly { readonly from: string; readonly cells: readonly PairResult[]; readonly clock: string }[];
  /** Explains the symbols, and says whether columns were left out. */
  readonly legend: string;
  /** Everything that did not pass, failures first: source, destination, flow, result. */
  readonly details: readonly (readonly string[])[];
}

/** Ranks a gap in connectivity: a failed connection is worse than an untested one. */
const severity = ({ outcome }: Gap) => (outcome === 'failed' ? 2 : 1);

/** Builds a row per source node. If not all nodes fit as columns, those with the worst results are shown. */
export function buildConnectivityMatrix({ nodes, gaps }: ConnectivityCheck, language: Language): Matrix {
  const labels = connectivityLabels[language];
  const worstFirst = [...gaps].sort((a, b) => severity(b) - severity(a));
  const newFirst = [...nodes.filter(({ state }) => state === 'new'), ...nodes].map(({ name }) => name);
  const columnNames = [...new Set([...worstFirst.flatMap(({ to }) => to), ...newFirst])].slice(0, maxColumns);
  const columns = nodes.filter(({ name }) => columnNames.includes(name));
  const rows = nodes.map((from) => {
    const rowGaps = worstFirst.filter((gap) => gap.from === from.name);
    const cells = columns.map((to): PairResult => {
      if (from === to || (from.state === 'existing' && to.state === 'existing')) return 'none';
      const worst = rowGaps.find((gap) => gap.to.includes(to.name));
      if (worst?.outcome === 'failed') return 'failed';
      return worst || from.state === 'absent' || to.state === 'absent' ? 'untried' : 'passed';
    });
    const seconds = Math.round(from.clockMs / 100) / 10;
    return { from: from.name, cells, clock: `${seconds > 0 ? '+' : ''}${seconds.toFixed(1)} s` };
  });
  // `found`: the wrong address that a host name resolved to
  const formatResult = ({ outcome, found }: Gap) =>
    outcome !== 'failed'
      ? labels.notTried(notTriedReasons[outcome][language])
      : found
        ? labels.resolvesTo(found)
        : labels.results.failed;
  const meanings = (['passed', 'failed', 'untried', 'none'] as const).map(
    (result) => `${resultSymbols[result]} ${labels.results[result]}`,
  );
  return {
    columns: columns.map(({ name }) => name),
    rows,
    legend: [...meanings, ...(columns.length < nodes.length ? [labels.truncationNote(columns.length, nodes.length)] : [])].join(
      ' · ',
    ),
    details: worstFirst.map((gap) => [
      gap.from,
      gap.to.join(', '),
      gap.flow === 'name' ? labels.name : gap.flow,
      formatResult(gap),
    ]),
  };
}
