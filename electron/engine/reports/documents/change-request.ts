import type { Language } from '../../../../shared/model/language.ts';
import { buildChangeRequest, type PlannedChange } from '../../../../shared/reports/change-request.ts';
import { paragraph, table, wordPackage } from './word-package.ts';

/** The change request for an operation, as a Word document. */
export function changeRequestDocument(change: PlannedChange, language: Language): Buffer {
  const { title, practiceNote, sections, approval } = buildChangeRequest(change, language);
  return wordPackage([
    paragraph(title, 'Title'),
    ...(practiceNote === undefined ? [] : [paragraph(practiceNote, 'Lead')]),
    ...sections.flatMap(({ heading, isNumbered, items }) => [
      paragraph(heading, 'Heading1'),
      ...items.flatMap(({ text, details = [], flag }, index) => [
        paragraph(`${isNumbered ? `${index + 1}. ` : ''}${text}${flag === undefined ? '' : ` (${flag})`}`),
        ...details.map((line) => paragraph(`– ${line}`)),
      ]),
    ]),
    paragraph(approval.heading, 'Heading1'),
    table(
      approval.columns,
      approval.roles.map((role) => approval.columns.map((_, index) => (index === 0 ? role : ''))),
    ),
  ]);
}
