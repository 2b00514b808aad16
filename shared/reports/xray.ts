import type { Language } from '../model/language.ts';
import { markdownTable } from '../model/text/markdown.ts';
import { matrixOf, signs } from '../preflight/connectivity/matrix.ts';
import { xrayWords } from '../preflight/connectivity/words.ts';
import type { KeptXray } from '../preflight/connectivity/xray.ts';
import { type Made, minute } from './local-time.ts';

/** The report's section on connections between nodes, as paragraphs: a matrix for each time that nodes were added. */
export function xraySection(xrays: readonly KeptXray[], made: Made, language: Language): string[] {
  if (xrays.length === 0) return [];
  const words = xrayWords[language];
  const parts = xrays.flatMap((xray) => {
    const { columns, rows, legend, details } = matrixOf(xray, language);
    return [
      `### ${minute(xray.at, made)}`,
      markdownTable(
        [words.corner, ...columns, words.clock],
        rows.map(({ from, cells, clock }) => [from, ...cells.map((result) => signs[result]), clock]),
      ),
      legend,
      ...(details.length === 0 ? [] : [markdownTable(words.heads, details)]),
    ];
  });
  return [`## ${words.title}`, words.lead, ...parts];
}
