import { reportDrawing, reportPage } from './html.ts';
import { type Report, reportText } from './report.ts';

/** The report in both languages by file name: as a page to read and print, as Markdown, and its drawing alone. */
export const reportFiles = (report: Report): (readonly [name: string, text: string])[] =>
  (['en', 'zh'] as const).flatMap((language) => [
    [`report.${language}.html`, reportPage(report, language)],
    [`report.${language}.md`, reportText(report, language)],
    [`topology.${language}.svg`, reportDrawing(report, language)],
  ]);
