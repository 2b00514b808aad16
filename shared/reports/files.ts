import { reportDrawing, reportPage } from './html.ts';
import { type Report, reportText } from './report.ts';
import { latestRunReports } from './run-reports.ts';
import type { ReportFile } from './run-report.ts';

const languages = ['en', 'zh'] as const;

/** The report in both languages by file name: as a page to read and print, as Markdown, and its drawing alone; and the reports of runs. */
export function reportFiles(report: Report): ReportFile[] {
  return [
    ...languages.flatMap((language): ReportFile[] => [
      [`report.${language}.html`, reportPage(report, language)],
      [`report.${language}.md`, reportText(report, language)],
      [`topology.${language}.svg`, reportDrawing(report, language)],
    ]),
    ...latestRunReports(report.runs).flatMap(({ report: { files }, run }) => files(run, report.made)),
  ];
}
