import type { Language } from '../../model/language.ts';
import { parseMarkdown } from '../../model/text/markdown.ts';
import type { DocumentTime } from '../local-time.ts';
import { blockHtml, htmlPage } from '../page.ts';
import type { ReportFile, RunReport } from '../run-report.ts';
import { escapeXml, svgText } from '../topology/svg.ts';
import { drillJson, drillParagraphs, type DrillRun, drillSummary, faultRow, findingLines } from './record.ts';
import { drawTimeline } from './timeline.ts';
import { drillMessages } from './messages.ts';

/** The report of one failover drill, with the timeline of each fault. */
export function drillPage(run: DrillRun, generatedAt: DocumentTime, language: Language): string {
  const msg = drillMessages[language];
  const title = msg.heading(msg.title, run.cluster);
  return htmlPage(title, language, [
    `<h1>${escapeXml(title)}</h1>`,
    ...parseMarkdown(drillParagraphs(run, generatedAt, language).join('\n\n')).map(blockHtml),
    ...(run.faults ?? []).map((result) => svgText(drawTimeline(result, language))),
    `<p>${msg.signatures}</p>`,
  ]);
}

export const drillFiles = (run: DrillRun, generatedAt: DocumentTime): ReportFile[] => [
  ...(['en', 'zh'] as const).map((language): ReportFile => [`drill.${language}.html`, drillPage(run, generatedAt, language)]),
  ['drill.json', drillJson(run)],
];

export const drillReport: RunReport = {
  hasResults: ({ faults }) => faults !== undefined,
  files: drillFiles,
  messages: drillMessages,
  table: { tag: 'faults', widths: [6, 3, 4, 4, 3.5, 2.5] },
  content: (run, generatedAt, language) => ({
    summary: drillSummary(run, generatedAt, language),
    rows: (run.faults ?? []).map((result) => ({ cells: faultRow(result, language), timeline: drawTimeline(result, language) })),
    findings: findingLines(run, language),
    paragraphs: drillParagraphs(run, generatedAt, language),
  }),
};
