import { reportDrawing, reportPage } from './html.ts';
import { type Report, reportText } from './report.ts';
import { latestRunReports } from './run-reports.ts';
import type { ReportFile } from './run-report.ts';

const languages = ['en', 'zh'] as const;

/** The report's files in both languages (HTML, Markdown and the topology SVG), plus the reports of individual runs. */
export function reportFiles(report: Report): ReportFile[] {
  return [
    ...languages.flatMap((language): ReportFile[] => [
      [`report.${language}.html`, reportPage(report, language)],
      [`report.${language}.md`, reportText(report, language)],
      [`topology.${language}.svg`, reportDrawing(report, language)],
    ]),
    ...latestRunReports(report.runs).flatMap(({ report: { files }, run }) => files(run, report.generatedAt)),
  ];
}
