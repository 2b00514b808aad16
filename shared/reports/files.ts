import { drillPage, reportDrawing, reportPage } from './html.ts';
import { type Report, reportText } from './report.ts';
import { drillJson, type DrillRun, latestDrill } from './drill/record.ts';
import type { Made } from './local-time.ts';

type File = readonly [name: string, text: string];
const languages = ['en', 'zh'] as const;

/** The report in both languages by file name: as a page to read and print, as Markdown, and its drawing alone; and that of the latest drill. */
export function reportFiles(report: Report): File[] {
  const drill = latestDrill(report.runs);
  return [
    ...languages.flatMap((language): File[] => [
      [`report.${language}.html`, reportPage(report, language)],
      [`report.${language}.md`, reportText(report, language)],
      [`topology.${language}.svg`, reportDrawing(report, language)],
    ]),
    ...(drill ? drillFiles(drill, report.made) : []),
  ];
}

export const drillFiles = (run: DrillRun, made: Made): File[] => [
  ...languages.map((language): File => [`drill.${language}.html`, drillPage(run, made, language)]),
  ['drill.json', drillJson(run)],
];
