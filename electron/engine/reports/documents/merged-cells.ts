import { looksLikeAddress } from '../../../../shared/spec/import/table/address.ts';

/** A vertical range of merged cells, zero-based. The file has a value only for the top cell. */
export interface Merge {
  readonly column: number;
  readonly top: number;
  readonly bottom: number;
}

/** Further merges in a sheet are ignored; a list of a thousand nodes has fewer. */
const maxMerges = 10_000;

/** The number of a column: 0 for A, 26 for AA. */
const columnIndex = (letters: string): number =>
  Array.from(letters).reduce((n, letter) => n * 26 + letter.charCodeAt(0) - 64, 0) - 1;

/** The merges in the XML of a sheet. */
export function parseMerges(sheet: string): Merge[] {
  const merges: Merge[] = [];
  const pattern = /<(?:\w+:)?mergeCell\s[^<>]*?\bref\s*=\s*["']([A-Z]{1,3})(\d{1,7}):[A-Z]{1,3}(\d{1,7})["']/g;
  for (const [, letters = '', top = '', bottom = ''] of sheet.matchAll(pattern)) {
    if (top !== bottom) merges.push({ column: columnIndex(letters), top: Number(top) - 1, bottom: Number(bottom) - 1 });
    if (merges.length === maxMerges) break;
  }
  return merges;
}

/** The paths of the sheets in an archive, in the order of the workbook; from `xl/workbook.xml` and its relations. */
export function sheetPaths(workbook: string, relations: string): string[] {
  const attribute = (tag: string, name: string) => new RegExp(`\\s(?:\\w+:)?${name}\\s*=\\s*["']([^"']*)`).exec(tag)?.[1] ?? '';
  const tags = (xml: string, name: string) => xml.match(new RegExp(`<(?:\\w+:)?${name}\\s[^<>]*>`, 'g')) ?? [];
  const targets = new Map(tags(relations, 'Relationship').map((tag) => [attribute(tag, 'Id'), attribute(tag, 'Target')]));
  return tags(workbook, 'sheet').map((tag) => {
    const target = targets.get(attribute(tag, 'id')) ?? '';
    return target.startsWith('/') ? target.slice(1) : `xl/${target}`;
  });
}

/**
 * Copies the value of merged cells into each row that has its own address. Other rows describe the host above them, such as one
 * row per disk.
 */
export function withMergesFilled(rows: readonly (readonly string[])[], merges: readonly Merge[]): string[][] {
  const filled = rows.map((cells) => [...cells]);
  const isHostRow = rows.map((cells) => cells.some(looksLikeAddress));
  for (const { column, top, bottom } of merges)
    for (let row = top + 1; row <= bottom && row < filled.length; row++) {
      const cells = filled[row];
      if (isHostRow[row] && cells?.[column] === '') cells[column] = rows[top]?.[column] ?? '';
    }
  return filled;
}
