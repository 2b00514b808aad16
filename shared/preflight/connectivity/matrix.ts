import type { Language } from '../../model/language.ts';
import { notTriedWords } from '../problems/connections.ts';
import { connectivityWords } from './words.ts';
import type { Gap, ConnectivityCheck } from './check.ts';

/** The most nodes that fit side by side on a page. */
const widest = 10;

/** What is shown for each result of a pair. `none`: a node with itself, or two that are in the cluster already. */
export const signs = { passed: '✓', failed: '✗', untried: '?', none: '–' } as const;
export type PairResult = keyof typeof signs;

/** a connectivity check in words, for the screen and the report. */
export interface Matrix {
  readonly columns: readonly string[];
  readonly rows: readonly { readonly from: string; readonly cells: readonly PairResult[]; readonly clock: string }[];
  /** What the signs mean, and whether columns were left out. */
  readonly legend: string;
  /** All that did not pass, failures first: from, to, what, result. */
  readonly details: readonly (readonly string[])[];
}

const weightOf = ({ outcome }: Gap) => (outcome === 'failed' ? 2 : 1);

/** A row for each node that sends. If not all fit as columns, those with the worst results are taken. */
export function matrixOf({ nodes, gaps }: ConnectivityCheck, language: Language): Matrix {
  const words = connectivityWords[language];
  const worstFirst = [...gaps].sort((a, b) => weightOf(b) - weightOf(a));
  const newFirst = [...nodes.filter(({ state }) => state === 'new'), ...nodes].map(({ name }) => name);
  const taken = [...new Set([...worstFirst.flatMap(({ to }) => to), ...newFirst])].slice(0, widest);
  const columns = nodes.filter(({ name }) => taken.includes(name));
  const rows = nodes.map((from) => {
    const own = worstFirst.filter((gap) => gap.from === from.name);
    const cells = columns.map((to): PairResult => {
      if (from === to || (from.state === 'existing' && to.state === 'existing')) return 'none';
      const worst = own.find((gap) => gap.to.includes(to.name));
      if (worst?.outcome === 'failed') return 'failed';
      return worst || from.state === 'absent' || to.state === 'absent' ? 'untried' : 'passed';
    });
    const seconds = Math.round(from.clockMs / 100) / 10;
    return { from: from.name, cells, clock: `${seconds > 0 ? '+' : ''}${seconds.toFixed(1)} s` };
  });
  const resultOf = ({ outcome, found }: Gap) =>
    outcome !== 'failed' ? words.notTried(notTriedWords[outcome][language]) : found ? words.leadsTo(found) : words.results.failed;
  const meanings = (['passed', 'failed', 'untried', 'none'] as const).map(
    (result) => `${signs[result]} ${words.results[result]}`,
  );
  return {
    columns: columns.map(({ name }) => name),
    rows,
    legend: [...meanings, ...(columns.length < nodes.length ? [words.some(columns.length, nodes.length)] : [])].join(' · '),
    details: worstFirst.map((gap) => [gap.from, gap.to.join(', '), gap.flow === 'name' ? words.name : gap.flow, resultOf(gap)]),
  };
}
