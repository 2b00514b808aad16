import { looksLikeAddress } from '../../../../shared/spec/import/table/address.ts';

/** Cells of one column that are merged downwards, counted from 0. The file has a value only for the top one. */
export interface Merge {
  readonly column: number;
  readonly top: number;
  readonly bottom: number;
}

/** More merges in a sheet are ignored; a list of a thousand nodes has fewer. */
const mostMerges = 10_000;

/** The number of a column: 0 for A, 26 for AA. */
const columnAt = (letters: string): number =>
  Array.from(letters).reduce((n, letter) => n * 26 + letter.charCodeAt(0) - 64, 0) - 1;

/** The merges in the XML of a sheet. */
export function mergesIn(sheet: string): Merge[] {
  const merges: Merge[] = [];
  const form = /<(?:\w+:)?mergeCell\s[^<>]*?\bref\s*=\s*["']([A-Z]{1,3})(\d{1,7}):[A-Z]{1,3}(\d{1,7})["']/g;
  for (const [, letters = '', top = '', bottom = ''] of sheet.matchAll(form)) {
    if (top !== bottom) merges.push({ column: columnAt(letters), top: Number(top) - 1, bottom: Number(bottom) - 1 });
    if (merges.length === mostMerges) break;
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
 * Repeats the value of merged cells in each row below that has an address of its own. Other rows say more about the host above them,
 * such as one row for each of its disks.
 */
export function withMergesFilled(rows: readonly (readonly string[])[], merges: readonly Merge[]): string[][] {
  const filled = rows.map((cells) => [...cells]);
  const areHosts = rows.map((cells) => cells.some(looksLikeAddress));
  for (const { column, top, bottom } of merges)
    for (let row = top + 1; row <= bottom && row < filled.length; row++) {
      const cells = filled[row];
      if (areHosts[row] && cells?.[column] === '') cells[column] = rows[top]?.[column] ?? '';
    }
  return filled;
}
