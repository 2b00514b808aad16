import writeWorkbook from 'write-excel-file/node';
import type { Sheet } from '../../../../shared/contract/documents.ts';

/** In characters. */
const maxColumnWidth = 48;

const pageSetup =
  '<printOptions gridLines="1"/><pageMargins left="0.5" right="0.5" top="0.6" bottom="0.7" header="0.3" footer="0.3"/>' +
  '<pageSetup paperSize="9" orientation="landscape" fitToWidth="1" fitToHeight="0"/>' +
  '<headerFooter><oddFooter>&amp;L&amp;A&amp;R&amp;P / &amp;N</oddFooter></headerFooter>';
const withPageSetup = (sheet: string): string =>
  sheet
    .replace(/<worksheet[^>]*>/, '$&<sheetPr><pageSetUpPr fitToPage="1"/></sheetPr>')
    .replace(/<drawing |<\/worksheet>/, (next) => pageSetup + next);

/** Options for a workbook whose sheets print on landscape A4, one page wide, with page numbers. */
export const onePageWide = {
  features: [{ files: { transform: { 'xl/worksheets/sheet{id}.xml': { transform: withPageSetup } } } }],
};

/** Builds an .xlsx file. Heading rows are bold and stay visible. Text stays text, even if it looks like a formula. */
export const buildWorkbook = (sheets: readonly Sheet[]): Promise<Buffer> =>
  writeWorkbook(
    sheets.map(({ title, head, rows }) => ({
      sheet: title,
      data: [
        head.map((value) => ({ value, fontWeight: 'bold', backgroundColor: '#e8eef4' }) as const),
        ...rows.map((row) =>
          row.map((value) =>
            typeof value === 'number'
              ? ({ value, type: Number } as const)
              : ({ value, type: String, wrap: value.length > maxColumnWidth, alignVertical: 'top' } as const),
          ),
        ),
      ],
      columns: head.map((name, index) => ({
        width: Math.min(
          maxColumnWidth,
          Math.max(...[name, ...rows.map((row) => String(row[index] ?? ''))].map(({ length }) => length)) + 3,
        ),
      })),
      stickyRowsCount: 1,
    })),
    onePageWide,
  ).toBuffer();
