import type { documents } from '../../../shared/contract/documents.ts';
import type { Calls } from '../../../shared/contract/engine-api.ts';
import { changeSheet } from '../reports/documents/delivery.ts';
import { nodeTemplate } from '../reports/documents/node-template.ts';
import { readTemplate } from '../reports/documents/custom-template.ts';
import { readWorkbook } from '../reports/documents/read-workbook.ts';
import { buildWorkbook } from '../reports/documents/workbook.ts';
import { wordTemplate } from '../reports/documents/word-templates.ts';
import { changeRequestDocument } from '../reports/documents/change-request.ts';

/** The engine's `documents.*` calls, which generate Word and Excel files and read node lists from Excel. */
export const documentCalls = (): Pick<Calls<AbortSignal>, keyof typeof documents> => ({
  'documents.nodeTemplate': async ({ language }) => {
    const { name, content } = await nodeTemplate(language);
    return { name, content: content.toString('base64') };
  },
  // `which` is the kind of document
  'documents.wordTemplate': ({ which, language }) =>
    Promise.resolve({ name: `barque-${which}.docx`, content: wordTemplate(which, language).toString('base64') }),
  'documents.changeSheet': async ({ cluster, practice, steps, language, template }, signal) => {
    const customTemplate = template === undefined ? undefined : await readTemplate(template, signal);
    return {
      name: `${cluster}-change-sheet.docx`,
      content: changeSheet({ name: cluster, practice }, steps, language, customTemplate).toString('base64'),
    };
  },
  'documents.changeRequest': ({ plan, language, ...change }) =>
    Promise.resolve({
      name: `${change.cluster}-${change.operation}.docx`,
      content: changeRequestDocument({ ...plan, ...change }, language).toString('base64'),
    }),
  'documents.workbook': async ({ name, sheets }) => ({
    name: `${name}.xlsx`,
    content: (await buildWorkbook(sheets)).toString('base64'),
  }),
  'documents.readNodes': async ({ content }, signal) => {
    const sheets = await readWorkbook(Buffer.from(content, 'base64'), signal);
    return { sheets, rows: sheets[0]?.rows ?? [] };
  },
});
