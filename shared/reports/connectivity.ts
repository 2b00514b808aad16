import type { Language } from '../model/language.ts';
import { markdownTable } from '../model/text/markdown.ts';
import { buildConnectivityMatrix, resultSymbols } from '../preflight/connectivity/matrix.ts';
import { connectivityLabels } from '../preflight/connectivity/labels.ts';
import type { SavedConnectivityCheck } from '../preflight/connectivity/check.ts';
import { type DocumentTime, formatLocalTime } from './local-time.ts';

/** The report's section on connections between nodes, as paragraphs: a matrix for each time that nodes were added. */
export function connectivitySection(
  connectivityChecks: readonly SavedConnectivityCheck[],
  generatedAt: DocumentTime,
  language: Language,
): string[] {
  if (connectivityChecks.length === 0) return [];
  const msg = connectivityLabels[language];
  const parts = connectivityChecks.flatMap((connectivityCheck) => {
    const { columns, rows, legend, details } = buildConnectivityMatrix(connectivityCheck, language);
    return [
      `### ${formatLocalTime(connectivityCheck.at, generatedAt)}`,
      markdownTable(
        [msg.corner, ...columns, msg.clock],
        rows.map(({ from, cells, clock }) => [from, ...cells.map((result) => resultSymbols[result]), clock]),
      ),
      legend,
      ...(details.length === 0 ? [] : [markdownTable(msg.headers, details)]),
    ];
  });
  return [`## ${msg.title}`, msg.lead, ...parts];
}
