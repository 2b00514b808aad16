import { buildShutdownSheet, type Sheet, sheetMarkdown, type SheetPart } from '../../../../shared/reports/shutdown-sheet.ts';
import type { ClusterSpec } from '../../../../shared/spec/cluster-spec.ts';
import { paragraph, table, wordPackage } from './word-package.ts';

/** The instructions for shutting down and starting a cluster, as Markdown and Word, in both languages. */
export const buildShutdownInstructions = (
  spec: ClusterSpec,
  practice: boolean,
): (readonly [name: string, content: string | Buffer])[] =>
  (['en', 'zh'] as const).flatMap((language) => {
    const sheet = buildShutdownSheet(spec, practice, language);
    return [
      [`shutdown.${language}.md`, sheetMarkdown(sheet)],
      [`shutdown.${language}.docx`, renderWord(sheet)],
    ] as const;
  });

const renderWord = ({ title, parts }: Sheet): Buffer => wordPackage([paragraph(title, 'Title'), ...parts.flatMap(renderPart)]);

function renderPart(part: SheetPart): string[] {
  if ('heading' in part) return [paragraph(part.heading, 'Heading1')];
  if ('text' in part) return [paragraph(part.text)];
  if ('commands' in part) return part.commands.map((command) => paragraph(command, 'Code'));
  return [table(part.head, part.rows)];
}
