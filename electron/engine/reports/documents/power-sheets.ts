import { powerSheet, type Sheet, sheetMarkdown, type SheetPart } from '../../../../shared/reports/power-sheet.ts';
import type { ClusterSpec } from '../../../../shared/spec/cluster-spec.ts';
import { paragraph, table, wordPackage } from './word-package.ts';

/** The page on how to shut down and start a cluster, as Markdown and Word, in both languages. */
export const powerSheets = (spec: ClusterSpec, practice: boolean): (readonly [name: string, content: string | Buffer])[] =>
  (['en', 'zh'] as const).flatMap((language) => {
    const sheet = powerSheet(spec, practice, language);
    return [
      [`shutdown.${language}.md`, sheetMarkdown(sheet)],
      [`shutdown.${language}.docx`, wordOf(sheet)],
    ] as const;
  });

const wordOf = ({ title, parts }: Sheet): Buffer => wordPackage([paragraph(title, 'Title'), ...parts.flatMap(bodyOf)]);

function bodyOf(part: SheetPart): string[] {
  if ('heading' in part) return [paragraph(part.heading, 'Heading1')];
  if ('text' in part) return [paragraph(part.text)];
  if ('commands' in part) return part.commands.map((command) => paragraph(command, 'Code'));
  return [table(part.head, part.rows)];
}
