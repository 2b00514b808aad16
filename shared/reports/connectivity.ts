import type { Language } from '../model/language.ts';
import { markdownTable } from '../model/text/markdown.ts';
import { matrixOf, signs } from '../preflight/connectivity/matrix.ts';
import { connectivityWords } from '../preflight/connectivity/words.ts';
import type { SavedConnectivityCheck } from '../preflight/connectivity/check.ts';
import { type Made, minute } from './local-time.ts';

/** The report's section on connections between nodes, as paragraphs: a matrix for each time that nodes were added. */
export function connectivitySection(
  connectivityChecks: readonly SavedConnectivityCheck[],
  generatedAt: Made,
  language: Language,
): string[] {
  if (connectivityChecks.length === 0) return [];
  const msg = connectivityWords[language];
  const parts = connectivityChecks.flatMap((connectivityCheck) => {
    const { columns, rows, legend, details } = matrixOf(connectivityCheck, language);
    return [
      `### ${minute(connectivityCheck.at, generatedAt)}`,
      markdownTable(
        [msg.corner, ...columns, msg.clock],
        rows.map(({ from, cells, clock }) => [from, ...cells.map((result) => signs[result]), clock]),
      ),
      legend,
      ...(details.length === 0 ? [] : [markdownTable(msg.heads, details)]),
    ];
  });
  return [`## ${msg.title}`, msg.lead, ...parts];
}
