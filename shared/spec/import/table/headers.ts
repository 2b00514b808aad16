import { normalizeInput } from '../../draft/normalize.ts';
import type { AddressColumns } from '../found.ts';
import { skippedItem, type SkippedItem } from '../skipped.ts';
import { isGenericGroup, parseNodeRoles } from '../roles.ts';
import { isIpv6, looksLikeAddress } from './address.ts';
import { findColumn, type Column } from './columns.ts';
import { findHypervisorColumns } from './hypervisors.ts';
import { isRowNumber, type Cell, type Row, type MappedRow } from './row.ts';

/** How many lines may precede the header row: a heading, a date, the author. */
const maxLinesAboveHeader = 10;
/** How many rows are sampled to infer a column's content. */
const sampleRows = 100;

/** The column at each position; undefined if its header is unknown. */
export type ColumnLayout = readonly (Column | undefined)[];

/** Removes comment rows (`#`) from an imported host table. Keeps a header row whose `#` heads a column of row numbers. */
export function withoutComments(rows: readonly Row[]): Row[] {
  const widths = new Set(rows.filter(({ cells }) => isRowNumber(cells[0] ?? '')).map(({ cells }) => cells.length));
  const isHeader = ({ cells }: Row) => cells[0] === '#' && widths.has(cells.length) && cells.filter(findColumn).length > 1;
  const isComment = ({ cells: [first = ''] }: Row) => first.startsWith('#') && !isRowNumber(first);
  return rows.filter((row) => !isComment(row) || isHeader(row));
}

/** Finds the index of the header row, which must precede the first row with an address. */
export function findHeaderRow(rows: readonly Row[]): number | undefined {
  const firstAddressRow = rows.findIndex(({ cells }) => cells.some(looksLikeAddress));
  const above = rows.slice(0, firstAddressRow === -1 ? 1 : Math.min(firstAddressRow, maxLinesAboveHeader));
  // a single cell such as `主机:` (hosts) above wider rows is a title
  const isWide = (row: Row | undefined) => (row?.cells.filter(Boolean).length ?? 0) > 1;
  const counts = above.map((row) =>
    isWide(rows[firstAddressRow]) && !isWide(row) ? 0 : row.cells.filter((cell) => findColumn(cell) !== undefined).length,
  );
  const most = Math.max(0, ...counts);
  return most === 0 ? undefined : counts.indexOf(most);
}

/** Headers of address columns that are not for SSH. */
export const otherAddress = /gateway|网关|mask|掩码|dns|vip|虚拟ip|bmc|ipmi|ilo|idrac|带外/i;
const isPublic = (header: string): boolean => /public|公网|外网/i.test(header);

export interface InferredColumns {
  readonly columns: ColumnLayout;
  readonly hypervisors: ReadonlySet<number>;
  readonly addressColumns: AddressColumns | undefined;
}

/**
 * Maps the headers to columns, and finds out which one has the addresses for SSH.
 * @param chosen the position of that column, if the operator has chosen it
 */
export function inferColumns({ cells: headers }: Row, body: readonly Row[], chosen?: number): InferredColumns {
  const sample = body.slice(0, sampleRows);
  const values = headers.map((_, i) => filledCells(sample, i));
  const hypervisors = findHypervisorColumns(headers, values);
  const withAddresses = headers.flatMap((header, i) => (!otherAddress.test(header) && areAddresses(sample, i) ? [i] : []));
  if (chosen !== undefined) hypervisors.delete(chosen);
  const ignored = new Set([...hypervisors, ...withAddresses.filter((i) => isRivalOf(chosen, i, headers))]);
  const byContent = correctByContent(
    headers.map((header, i) => (i === chosen ? 'address' : ignored.has(i) ? '' : header)),
    body.map((row) => ({ ...row, cells: row.cells.map((cell, i) => (ignored.has(i) ? '' : cell)) })),
  );
  const used = byContent.indexOf(byContent.includes('address') ? 'address' : 'nodeAddress');
  const isNamed = (i: number): boolean => ['address', 'nodeAddress'].includes(findColumn(headers[i] ?? '') ?? '');
  const isInDoubt = withAddresses.some(
    (i) =>
      chosen === undefined &&
      !ignored.has(i) &&
      values[i]?.join() !== values[used]?.join() &&
      (byContent[i] === 'address' || (byContent[i] === undefined && !isNamed(i) && !isNamed(used))),
  );
  const all = withAddresses.map((position) => ({ position, header: headers[position] || String(position + 1) }));
  return {
    columns: byContent,
    hypervisors,
    addressColumns: all.some(({ position }) => position !== used)
      ? { all, used: isInDoubt || used === -1 ? undefined : used, isInDoubt }
      : undefined,
  };
}

/** Whether a column of addresses would compete with the chosen one. That of the node IP has a purpose of its own. */
const isRivalOf = (chosen: number | undefined, i: number, headers: readonly string[]): boolean =>
  chosen !== undefined && i !== chosen && findColumn(headers[i] ?? '') !== 'nodeAddress';

/** People use `Host` or `Server` for names as well as for addresses, so a column's content corrects its header. */
function correctByContent(headers: readonly string[], body: readonly Row[]): ColumnLayout {
  const byHeader = headers.map(findColumn);
  const hasAddresses = headers.map((header, i) => !otherAddress.test(header) && areAddresses(body.slice(0, sampleRows), i));
  const hasAddressColumn = byHeader.some((column, i) => hasAddresses[i] && (column === 'address' || column === 'nodeAddress'));
  const addressIndex = hasAddressColumn ? -1 : hasAddresses.indexOf(true);
  const has = (...columns: readonly Column[]) => columns.some((column) => byHeader.includes(column));
  // installation guides often put host names in the column `角色` (role)
  const nameIndex = has('name', 'hostname')
    ? -1
    : byHeader.findIndex((column, i) => column === 'roles' && areNames(body.slice(0, sampleRows), i));
  const roleIndex = byHeader.some((column, i) => column === 'roles' && i !== nameIndex)
    ? -1
    : byHeader.findIndex((column, i) => column === undefined && areRoles(body.slice(0, sampleRows), i));
  const isOnlyPublic = byHeader.every((column, i) => column !== 'address' || isPublic(headers[i] ?? ''));
  const ipv6Index = hasAddresses.includes(true) ? findIpv6Column(headers, body.slice(0, sampleRows)) : -1;
  return byHeader.map((column, i) => {
    if (i === ipv6Index) return 'nodeAddressV6';
    if (i === addressIndex) return 'address';
    if (i === roleIndex) return 'roles';
    if (i === nameIndex) return 'name';
    // `IPv6` may also head a column of yes and no
    if (column === 'nodeAddressV6') return undefined;
    // `数据盘` (data disk) may also be a column of sizes
    if (column === 'storageRoot' && !body.some(({ cells }) => cells[i]?.startsWith('/'))) return undefined;
    if (column === 'address' && !hasAddresses[i] && hasAddresses.includes(true))
      return has('name', 'hostname') ? undefined : 'name';
    // ignore a public address column if there is another address column
    if (column === 'address' && isPublic(headers[i] ?? '') && !isOnlyPublic) return undefined;
    if (column === 'hostname' && !has('name')) return 'name';
    // without user and password columns, `root密码` (root password) is the login password
    if (column === 'becomePassword' && !has('user', 'password')) return 'password';
    return column;
  });
}

/** The column with the nodes' IPv6 addresses, or -1. Of several, that of the internal network is preferred. */
function findIpv6Column(headers: readonly string[], rows: readonly Row[]): number {
  const candidates = headers.flatMap((header, i) => {
    const column = findColumn(header);
    if (otherAddress.test(header) || ![undefined, 'address', 'nodeAddress', 'nodeAddressV6'].includes(column)) return [];
    const filled = rows.map(({ cells }) => normalizeInput(cells[i] ?? '')).filter((cell) => !isBlank(cell));
    return filled.filter(isIpv6).length * 2 > (column === 'nodeAddressV6' ? 0 : filled.length) ? [i] : [];
  });
  return candidates.find((i) => /internal|private|node|内网|私网|业务|集群|节点/i.test(headers[i] ?? '')) ?? candidates[0] ?? -1;
}

const filledCells = (rows: readonly Row[], column: number): string[] =>
  rows.map(({ cells }) => cells[column] ?? '').filter((cell) => !isBlank(cell));

/** Whether most cells of a column are addresses. */
function areAddresses(rows: readonly Row[], column: number): boolean {
  const filled = filledCells(rows, column);
  return filled.filter(looksLikeAddress).length * 2 > filled.length;
}

/** Whether most cells of a column are roles, and at least one is more specific than `node`. `etcd` may be software. */
function areRoles(rows: readonly Row[], column: number): boolean {
  const filled = filledCells(rows, column);
  const isSpecific = (cell: string): boolean => !isGenericGroup(cell) && parseNodeRoles(cell) !== 'etcd';
  return filled.some(isSpecific) && filled.filter((cell) => parseNodeRoles(cell)).length * 2 > filled.length;
}

/** Whether most cells of a column are host names rather than roles: `k8s-master`, `node1`. Roles repeat; names do not. */
function areNames(rows: readonly Row[], column: number): boolean {
  const filled = filledCells(rows, column);
  const numbered = filled.filter((cell) => /^[a-z][\w.-]*\d$/i.test(cell));
  const prefixed = filled.filter((cell) => /^(k8s|k3s|kube)[\w.-]*[a-z]$/i.test(cell));
  const others = filled.filter((cell) => !numbered.includes(cell));
  return (numbered.length + prefixed.length) * 2 >= Math.max(1, filled.length) && new Set(others).size === others.length;
}

/** Whether a cell is empty, or has only a dash or `n/a`. */
const isBlank = (text: string): boolean => /^(?:[-–—/]*|无|n\/a)$/i.test(text);

/** Lists the non-empty columns with an unknown header as skipped. */
export const findUnknownColumns = (
  { cells }: Row,
  { columns, hypervisors }: InferredColumns,
  body: readonly Row[],
): SkippedItem[] =>
  cells.flatMap((header, i) =>
    columns[i] !== undefined || !body.some((row) => row.cells[i])
      ? []
      : [skippedItem('column', header === '' ? String(i + 1) : header, hypervisors.has(i) ? 'hypervisor' : 'unused')],
  );

/** Maps the cells of a row to columns by the header. Returns undefined for a row that is not a host. */
export function mapRowByHeader({ cells, at }: Row, columns: ColumnLayout, headerRow: Row): MappedRow | undefined {
  const mapped = new Map<Column, Cell>();
  const unknown: string[] = [];
  cells.forEach((text, i) => {
    const column = columns[i];
    if (isBlank(text)) return;
    if (column && !mapped.has(column)) mapped.set(column, { text, at: at(i) });
    // cells under an unknown header are not listed here: `findUnknownColumns` reports the whole column
    else if (column || i >= columns.length) unknown.push(at(i));
  });
  // without an SSH address, the internal address is used
  const internalAddress = mapped.get('nodeAddress');
  if (internalAddress && !mapped.has('address')) {
    mapped.set('address', internalAddress);
    mapped.delete('nodeAddress');
  }
  const name = mapped.get('name');
  // skip notes, totals, rows of another table, and repeated headers
  const label = (name ?? mapped.get('address'))?.text ?? '';
  const isHost = /^(?!total$)[\w.:~[\]-]+$/i.test(label) || parseNodeRoles(mapped.get('roles')?.text ?? '') !== undefined;
  const hasAddress = cells.some((text) => /\d\.\d+\.\d/.test(normalizeInput(text)));
  if ((!isHost && !hasAddress) || cells.join() === headerRow.cells.join()) return undefined;
  // names in the column `角色` (role) also imply the roles
  if (
    name &&
    !mapped.has('roles') &&
    findColumn(headerRow.cells[columns.indexOf('name')] ?? '') === 'roles' &&
    parseNodeRoles(name.text)
  )
    mapped.set('roles', name);
  return { cells: mapped, unknown, remarks: cells.filter((text, i) => columns[i] === undefined && !isBlank(text)) };
}
