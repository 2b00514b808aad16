import readSheets from 'read-excel-file/node';
import { limits } from '../../../../shared/model/limits.ts';
import { problem, ProblemError } from '../../../../shared/problems/problem.ts';
import { tooLarge, unpackBounded } from './bounded-archive.ts';
import { parseMerges, sheetPaths, withMergesFilled, type Merge } from './merged-cells.ts';

/** Limits for a workbook. A sheet may have rows with titles and notes besides the rows of nodes. */
const max = { sheets: 20, rows: limits.nodes + 100, cells: 65, text: 4096, lastRow: 20_000, lastColumn: 512 };

/**
 * Reads the first rows of a workbook's sheets as text. The file is unpacked with a size limit, which guards against zip bombs.
 * @throws {ProblemError} `import.too-large`, `import.unreadable`
 */
export async function readWorkbook(content: Uint8Array, signal: AbortSignal): Promise<{ name: string; rows: string[][] }[]> {
  const merges = new Map<string, Merge[]>();
  const parts = new Map<string, string>();
  const onFile = (name: string, file: Buffer) => {
    if (/worksheets/i.test(name)) {
      const sheet = file.toString('latin1');
      checkExtent(sheet);
      merges.set(name, parseMerges(sheet));
    } else if (/^xl\/(_rels\/)?workbook\.xml/.test(name)) parts.set(name, file.toString('latin1'));
  };
  await unpackBounded(content, onFile, signal);
  const paths = sheetPaths(parts.get('xl/workbook.xml') ?? '', parts.get('xl/_rels/workbook.xml.rels') ?? '');
  try {
    const sheets = await readSheets(Buffer.from(content));
    return sheets.slice(0, max.sheets).map(({ sheet: name, data }, i) => {
      const rows = data
        .slice(0, max.rows)
        .map((row) => row.slice(0, max.cells).map((cell) => (cell === null ? '' : String(cell).slice(0, max.text))));
      return { name, rows: withMergesFilled(rows, merges.get(paths[i] ?? '') ?? []) };
    });
  } catch {
    throw unreadable('not an Excel workbook (.xlsx)');
  }
}

/** The parser allocates a grid up to the farthest cell, however few cells there are, so cell positions are checked first. */
function checkExtent(sheet: string): void {
  for (const [, value = ''] of sheet.matchAll(/\s(?:r|ref)\s*=\s*["']([^"']*)/g)) {
    for (const corner of value.split(':')) {
      const [whole, letters = '', digits = ''] = /^([A-Z]{0,3})(\d{0,7})$/.exec(corner) ?? [];
      const column = Array.from(letters).reduce((n, letter) => n * 26 + letter.charCodeAt(0) - 64, 0);
      if (whole === undefined || Number(digits) > max.lastRow) throw tooLarge(Number(digits), max.lastRow);
      if (column > max.lastColumn)
        throw new ProblemError(problem('import.too-large', { size: column, limit: max.lastColumn, what: 'columns' }));
    }
  }
}

const unreadable = (reason: string) => new ProblemError(problem('import.unreadable', { at: '', reason }));
