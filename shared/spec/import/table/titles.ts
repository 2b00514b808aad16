import { plain } from '../../draft/lists.ts';
import { left, type SkippedItem } from '../left.ts';
import { isVague, rolesOf } from '../roles.ts';
import { looksLikeAddress } from './address.ts';
import { columnOf, type Column } from './columns.ts';
import { isRowNumber, type Cell, type Row, type SortedRow } from './row.ts';

/** How many lines may be above the titles: a heading, a date, the author. */
const deepestTitles = 10;
/** How many rows show what a column contains. */
const sample = 100;

/** The column of each cell below the titles; undefined if the title is unknown. */
export type Titles = readonly (Column | undefined)[];

/** Removes comments, which begin with `#`. Above numbered rows, a first cell `#` is a title. */
export function withoutComments(rows: readonly Row[]): Row[] {
  const widths = new Set(rows.filter(({ cells }) => isRowNumber(cells[0] ?? '')).map(({ cells }) => cells.length));
  const isTitles = ({ cells }: Row) => cells[0] === '#' && widths.has(cells.length) && cells.filter(columnOf).length > 1;
  return rows.filter((row) => !row.cells[0]?.startsWith('#') || isTitles(row));
}

/** The index of the first row with titles, if it comes before the first row with an address. */
export function titlesAt(rows: readonly Row[]): number | undefined {
  const addressed = rows.findIndex(({ cells }) => cells.some(looksLikeAddress));
  const above = rows.slice(0, addressed === -1 ? 1 : Math.min(addressed, deepestTitles));
  // `主机:` above wider rows is a heading
  const isWide = (row: Row | undefined) => (row?.cells.filter(Boolean).length ?? 0) > 1;
  const counts = above.map((row) =>
    isWide(rows[addressed]) && !isWide(row) ? 0 : row.cells.filter((cell) => columnOf(cell) !== undefined).length,
  );
  const most = Math.max(0, ...counts);
  return most === 0 ? undefined : counts.indexOf(most);
}

/** Titles above addresses that are not for SSH. */
const otherAddress = /gateway|网关|mask|掩码|dns|vip|虚拟ip|bmc|ipmi|ilo|idrac|带外/i;
const isPublic = (title: string): boolean => /public|公网|外网/i.test(title);

/**
 * The columns that the titles name, corrected by what is below them: people write `Host` or `Server` above names as well as above
 * addresses.
 */
export function columnsOf({ cells: titles }: Row, body: readonly Row[]): Titles {
  const named = titles.map(columnOf);
  const hasAddresses = titles.map((title, i) => !otherAddress.test(title) && areAddresses(body.slice(0, sample), i));
  const isFound = named.some((column, i) => hasAddresses[i] && (column === 'address' || column === 'nodeAddress'));
  const found = isFound ? -1 : hasAddresses.indexOf(true);
  const has = (...columns: readonly Column[]) => columns.some((column) => named.includes(column));
  // guides write the hosts' names below `角色`
  const names = has('name', 'hostname')
    ? -1
    : named.findIndex((column, i) => column === 'roles' && areNames(body.slice(0, sample), i));
  const roles = named.some((column, i) => column === 'roles' && i !== names)
    ? -1
    : named.findIndex((column, i) => column === undefined && areRoles(body.slice(0, sample), i));
  const isOnlyPublic = named.every((column, i) => column !== 'address' || isPublic(titles[i] ?? ''));
  return named.map((column, i) => {
    if (i === found) return 'address';
    if (i === roles) return 'roles';
    if (i === names) return 'name';
    // `数据盘` may also stand above sizes
    if (column === 'storageRoot' && !body.some(({ cells }) => cells[i]?.startsWith('/'))) return undefined;
    if (column === 'address' && !hasAddresses[i] && hasAddresses.includes(true))
      return has('name', 'hostname') ? undefined : 'name';
    // with other addresses, the public one is not needed
    if (column === 'address' && isPublic(titles[i] ?? '') && !isOnlyPublic) return undefined;
    if (column === 'hostname' && !has('name')) return 'name';
    // the only password belongs to the only user: `root密码`
    if (column === 'becomePassword' && !has('user', 'password')) return 'password';
    return column;
  });
}

/** Whether most cells of a column are addresses. */
function areAddresses(rows: readonly Row[], column: number): boolean {
  const filled = rows.flatMap(({ cells }) => (isBlank(cells[column] ?? '') ? [] : [cells[column] ?? '']));
  return filled.filter(looksLikeAddress).length * 2 > filled.length;
}

/** Whether most cells of a column are roles, and one of them says more than `node`: `集群角色`, `Node Type`. */
function areRoles(rows: readonly Row[], column: number): boolean {
  const filled = rows.flatMap(({ cells }) => (isBlank(cells[column] ?? '') ? [] : [cells[column] ?? '']));
  return filled.some((cell) => !isVague(cell)) && filled.filter((cell) => rolesOf(cell)).length * 2 > filled.length;
}

/** Whether most cells of a column are host names rather than roles: `k8s-master`, `node1`. Roles are repeated. */
function areNames(rows: readonly Row[], column: number): boolean {
  const filled = rows.flatMap(({ cells }) => (isBlank(cells[column] ?? '') ? [] : [cells[column] ?? '']));
  const numbered = filled.filter((cell) => /^[a-z][\w.-]*\d$/i.test(cell));
  const prefixed = filled.filter((cell) => /^(k8s|k3s|kube)[\w.-]*[a-z]$/i.test(cell));
  const others = filled.filter((cell) => !numbered.includes(cell));
  return (numbered.length + prefixed.length) * 2 >= Math.max(1, filled.length) && new Set(others).size === others.length;
}

/** An empty cell, also if a dash says so. */
const isBlank = (text: string): boolean => /^(?:[-–—/]*|无|n\/a)$/i.test(text);

/** Columns with an unknown title, as long as they have any cells. */
export const unknownTitles = ({ cells }: Row, titles: Titles, body: readonly Row[]): SkippedItem[] =>
  cells.flatMap((title, i) =>
    titles[i] !== undefined || !body.some((row) => row.cells[i])
      ? []
      : [left('column', title === '' ? String(i + 1) : title, 'unused')],
  );

/** Sorts the cells of a row by the titles above them. The result is undefined for a row that is no host. */
export function sortedByTitles({ cells, at }: Row, titles: Titles, head: Row): SortedRow | undefined {
  const sorted = new Map<Column, Cell>();
  const unknown: string[] = [];
  cells.forEach((text, i) => {
    const column = titles[i];
    if (isBlank(text)) return;
    if (column && !sorted.has(column)) sorted.set(column, { text, at: at(i) });
    // an unknown column is listed as a whole
    else if (column || i >= titles.length) unknown.push(at(i));
  });
  // an internal address without another one is the address
  const inside = sorted.get('nodeAddress');
  if (inside && !sorted.has('address')) {
    sorted.set('address', inside);
    sorted.delete('nodeAddress');
  }
  const name = sorted.get('name');
  // a note, a total, another table, or the titles again
  const label = (name ?? sorted.get('address'))?.text ?? '';
  const isHost = /^(?!total$)[\w.:~[\]-]+$/i.test(label) || rolesOf(sorted.get('roles')?.text ?? '') !== undefined;
  const hasAddress = cells.some((text) => /\d\.\d+\.\d/.test(plain(text)));
  if ((!isHost && !hasAddress) || cells.join() === head.cells.join()) return undefined;
  // names below `角色` say the roles too
  if (name && !sorted.has('roles') && columnOf(head.cells[titles.indexOf('name')] ?? '') === 'roles' && rolesOf(name.text))
    sorted.set('roles', name);
  return { cells: sorted, unknown, remarks: cells.filter((text, i) => titles[i] === undefined && !isBlank(text)) };
}
