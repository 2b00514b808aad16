import type { Language } from '../../model/language.ts';
import { blocksOf } from '../../model/text/markdown.ts';
import type { Made } from '../local-time.ts';
import { blockHtml, htmlPage } from '../page.ts';
import type { ReportFile, RunReport } from '../run-report.ts';
import { escaped, svgText } from '../topology/svg.ts';
import { drillJson, drillParagraphs, type DrillRun, drillSummary, faultRow, findingLines } from './record.ts';
import { timelineOf } from './timeline.ts';
import { drillWords } from './words.ts';

/** The report of one failover drill, with the timeline of each fault. */
export function drillPage(run: DrillRun, generatedAt: Made, language: Language): string {
  const msg = drillWords[language];
  const title = msg.heading(msg.title, run.cluster);
  return htmlPage(title, language, [
    `<h1>${escaped(title)}</h1>`,
    ...blocksOf(drillParagraphs(run, generatedAt, language).join('\n\n')).map(blockHtml),
    ...(run.faults ?? []).map((result) => svgText(timelineOf(result, language))),
    `<p>${msg.signatures}</p>`,
  ]);
}

export const drillFiles = (run: DrillRun, generatedAt: Made): ReportFile[] => [
  ...(['en', 'zh'] as const).map((language): ReportFile => [`drill.${language}.html`, drillPage(run, generatedAt, language)]),
  ['drill.json', drillJson(run)],
];

export const drillReport: RunReport = {
  covers: ({ faults }) => faults !== undefined,
  files: drillFiles,
  words: drillWords,
  table: { tag: 'faults', widths: [6, 3, 4, 4, 3.5, 2.5] },
  content: (run, generatedAt, language) => ({
    summary: drillSummary(run, generatedAt, language),
    rows: (run.faults ?? []).map((result) => ({ cells: faultRow(result, language), timeline: timelineOf(result, language) })),
    findings: findingLines(run, language),
    paragraphs: drillParagraphs(run, generatedAt, language),
  }),
};
