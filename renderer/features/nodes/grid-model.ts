import { emptyNode, type NodeDraft } from '../../../shared/spec/draft/draft.ts';
import { limits } from '../../../shared/model/limits.ts';
import { expandRange } from '../../../shared/spec/import/ranges.ts';
import { parseNodeRoles } from '../../../shared/spec/import/roles.ts';
import { allocateRowKeys } from '../../../shared/spec/draft/row-keys.ts';
import { importText } from '../../../shared/spec/import/nodes.ts';
import { looksLikeAddress } from '../../../shared/spec/import/table/address.ts';
import { validateCell } from '../../../shared/spec/import/table/cell.ts';
import { findColumn } from '../../../shared/spec/import/table/columns.ts';
import { withGeneratedNames } from '../../../shared/spec/import/rows.ts';
import { readDelimited, detectSeparator } from '../../../shared/spec/import/table/delimited.ts';
import { toSpecRoles } from '../../../shared/spec/draft/row-roles.ts';

/** The columns of the node table, in order. The first `basicColumnCount` columns are always shown. */
export const gridColumns = [
  'name',
  'address',
  'roles',
  'port',
  'nodeAddress',
  'interface',
  'hostname',
  'storageRoot',
  'labels',
  'taints',
] as const;
export type GridColumn = (typeof gridColumns)[number];
export const basicColumnCount = 3;

export interface Cell {
  readonly row: number;
  readonly column: number;
}
/** A rectangle of cells, including both corners. */
export interface CellRange {
  readonly from: Cell;
  readonly to: Cell;
}

export const cellRangeBetween = (a: Cell, b: Cell): CellRange => ({
  from: { row: Math.min(a.row, b.row), column: Math.min(a.column, b.column) },
  to: { row: Math.max(a.row, b.row), column: Math.max(a.column, b.column) },
});
export const inCellRange = ({ from, to }: CellRange, row: number, column: number): boolean =>
  row >= from.row && row <= to.row && column >= from.column && column <= to.column;

type Nodes = readonly NodeDraft[];
const columnAt = (column: number): GridColumn => gridColumns[column] ?? 'taints';

/** The text of a cell, for copying and editing. */
export const cellText = (node: NodeDraft | undefined, column: GridColumn): string =>
  node === undefined ? '' : column === 'roles' ? toSpecRoles(node.roles).join(',') : node[column];

/** A row with a new text in one cell. Invalid roles leave the roles unchanged. */
function withText(node: NodeDraft, column: GridColumn, text: string): NodeDraft {
  if (column !== 'roles') return { ...node, [column]: text.trim().slice(0, 4096) };
  return { ...node, roles: parseNodeRoles(text) ?? node.roles };
}

/** Appends empty rows until there are `rows` of them. */
function padRows(nodes: Nodes, rows: number): NodeDraft[] {
  const missing = Math.min(rows, limits.nodes) - nodes.length;
  return missing <= 0 ? [...nodes] : [...nodes, ...allocateRowKeys(nodes, missing).map(emptyNode)];
}

/** Changes the text of a cell. In the columns for names and addresses a range becomes several rows. */
export function typeInto(nodes: Nodes, { row, column }: Cell, text: string): NodeDraft[] {
  if (row >= nodes.length && text.trim() === '') return [...nodes];
  const all = padRows(nodes, row + 1);
  const node = all[row];
  if (!node) return all;
  const columnName = columnAt(column);
  const expanded =
    columnName === 'name' || columnName === 'address' ? expandRange(text, limits.nodes - all.length + 1) : { all: [text] };
  if ('error' in expanded || expanded.all.length < 2) all[row] = withText(node, columnName, text);
  else {
    // if the row's name is a range of the same length, it names the new rows; otherwise their names are generated
    const names = columnName === 'address' ? expandRange(node.name, limits.nodes) : { all: [] };
    const keys = allocateRowKeys(all, expanded.all.length - 1);
    const rows = expanded.all.map((value, i): NodeDraft => {
      const name = 'all' in names && names.all.length === expanded.all.length ? (names.all[i] ?? '') : i === 0 ? node.name : '';
      const copy = { ...node, key: i === 0 ? node.key : (keys[i - 1] ?? node.key), name };
      return withText(copy, columnName, value);
    });
    all.splice(row, 1, ...rows);
  }
  return nameUnnamedRows(all);
}

/** Names rows that have an address but no name. */
export function nameUnnamedRows(nodes: Nodes): NodeDraft[] {
  const addressed = nodes.filter((node) => node.address.trim() !== '' && node.name === '');
  const namedByKey = new Map(withGeneratedNames(addressed, nodes).map((node) => [node.key, node]));
  return nodes.map((node) => namedByKey.get(node.key) ?? node);
}

const parseCells = (text: string): readonly (readonly string[])[] =>
  readDelimited(text, text.includes('\t') ? '\t' : detectSeparator(text)).map((line) => line.cells);

function fitsColumn(column: GridColumn | undefined, text: string): boolean {
  if (column === undefined || text === '') return text === '';
  if (column === 'roles') return parseNodeRoles(text) !== undefined;
  return column === 'name' ? !/\s/.test(text) && !looksLikeAddress(text) : validateCell(column, text, '').length === 0;
}

/**
 * Whether a text that is typed or pasted at a cell is a list of hosts for the import, and not cells. It is if the import finds
 * hosts in it, and its cells would not fit their columns or would replace hosts of the table.
 */
export function isHostList(nodes: Nodes, start: Cell, text: string): boolean {
  const lines = parseCells(text);
  const cells = lines.flat();
  const isOneLine = lines.length === 1;
  // one value, or addresses for `typeInto` to expand
  if (cells.length <= 1 || (isOneLine && !text.includes('\t') && (start.column > 1 || cells.every(looksLikeAddress))))
    return false;
  const imported = importText(text);
  if (imported.kind === 'barque') return true;
  const fits = lines.every((line) => line.every((cell, i) => fitsColumn(gridColumns[start.column + i], cell)));
  // the import says what a sheet without hosts lacks
  if (imported.nodes.every(({ address }) => address === '')) return !fits && (lines[0] ?? []).filter(findColumn).length > 1;
  const replacesHost = (line: readonly string[], i: number): boolean =>
    start.column === 0 && line.length > 1 && ![undefined, '', line[1]].includes(nodes[start.row + i]?.address);
  // a title would fit the column of names
  const hasOtherLines = start.column === 0 && cells.length > lines.length && lines.some((line) => !line.some(looksLikeAddress));
  return !fits || hasOtherLines || lines.some(replacesHost) || (isOneLine && !text.includes('\t'));
}

/** Returns the invalid roles that pasting a text at a cell would put into the roles column. */
export function findInvalidRoles(start: Cell, text: string): string[] {
  const column = gridColumns.indexOf('roles') - start.column;
  const values = parseCells(text).map((cells) => cells[column]?.trim() ?? '');
  return [...new Set(values.filter((role) => role !== '' && parseNodeRoles(role) === undefined))];
}

/** Pastes cells at the cursor, and adds rows if necessary. */
export function paste(nodes: Nodes, start: Cell, text: string): NodeDraft[] {
  const cells = parseCells(text);
  const all = padRows(nodes, start.row + cells.length);
  cells.forEach((line, i) => {
    const row = all[start.row + i];
    if (row)
      all[start.row + i] = line.reduce(
        (node, value, j) => (start.column + j < gridColumns.length ? withText(node, columnAt(start.column + j), value) : node),
        row,
      );
  });
  return nameUnnamedRows(all);
}

/** The cells of a block as text for a spreadsheet. */
export const copy = (nodes: Nodes, { from, to }: CellRange): string =>
  nodes
    .slice(from.row, to.row + 1)
    .map((node) =>
      gridColumns
        .slice(from.column, to.column + 1)
        .map((column) => cellText(node, column))
        .map(quotedCell)
        .join('\t'),
    )
    .join('\n');
const quotedCell = (text: string): string => (/["\t\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text);

/** Clears the cells of a block. */
export const clear = (nodes: Nodes, block: CellRange): NodeDraft[] =>
  nodes.map((node, row) =>
    gridColumns.reduce(
      (updated, column, i) => (inCellRange(block, row, i) && column !== 'roles' ? withText(updated, column, '') : updated),
      node,
    ),
  );

/** Columns with unique values: filling down continues their numbers. */
const numbered: ReadonlySet<GridColumn> = new Set(['name', 'address', 'nodeAddress', 'hostname']);

/** Copies the first row of a block into the rows below; names and addresses are numbered. */
export function fillDown(nodes: Nodes, { from, to }: CellRange): NodeDraft[] {
  const source = nodes[from.row];
  if (!source) return [...nodes];
  return padRows(nodes, to.row + 1).map((node, row) => {
    if (row <= from.row || row > to.row) return node;
    return gridColumns.slice(from.column, to.column + 1).reduce((updated, column) => {
      const text = cellText(source, column);
      return withText(updated, column, numbered.has(column) ? incrementNumber(text, row - from.row) : text);
    }, node);
  });
}

/** `10.0.0.11` and 2 give `10.0.0.13`; `node09` and 1 give `node10`. */
export const incrementNumber = (text: string, by: number): string =>
  text.replace(
    /(\d{1,9})(\D*)$/,
    (_, digits: string, rest: string) => String(Number(digits) + by).padStart(digits.length, '0') + rest,
  );

export const withoutRows = (nodes: Nodes, { from, to }: CellRange): NodeDraft[] =>
  nodes.filter((_, row) => row < from.row || row > to.row);
