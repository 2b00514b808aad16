import { problem, type Problem } from '../../../problems/problem.ts';
import { limits } from '../../../model/limits.ts';
import { vipRowToSetting, optionalLogin, type ImportResult, type ImportedHost } from '../found.ts';
import { classifyHosts } from '../inventory.ts';
import { skippedItem, type SkippedItem, type SkipReason } from '../skipped.ts';
import { expandRange } from '../ranges.ts';
import {
  parseHostRoles,
  isControlNode,
  isMasterByName,
  toNodeRoles,
  parseNodeRoles,
  isExplicitMaster,
  type HostRole,
  isEtcdByName,
  namesMasterOrWorker,
} from '../roles.ts';
import { parseNodeIpv6 } from '../dual-stack.ts';
import { isIpv6, looksLikeAddress, splitAddressCell, parseAddressList } from './address.ts';
import { stripNumberFormat, validateCell } from './cell.ts';
import type { Column } from './columns.ts';
import { createColumnGuesser } from './guess.ts';
import { inferNonNodeRole, parseSettingRow, readVipColumn } from './non-node-rows.ts';
import type { Cell, Row, MappedRow } from './row.ts';
import { inferColumns, mapRowByHeader, findHeaderRow, findUnknownColumns, withoutComments } from './headers.ts';
import { toSpecRoles } from '../../draft/row-roles.ts';

/** A table with more columns is not a list of nodes. An export from vCenter has about a hundred. */
const maxColumns = 128;

/** Reads the hosts of a table. The header row names the columns; without one, they are guessed from their cells. */
export function readTable(rows: readonly Row[], addressColumn?: number): ImportResult {
  const all = fillDittoCells(withoutComments(rows.filter(({ cells }) => cells.some(Boolean))));
  const filled = all.filter((row) => parseSettingRow(row) === undefined).flatMap(splitAddressRow);
  const columnCount = Math.max(0, ...filled.slice(0, limits.nodes).map(({ cells }) => cells.length));
  if (columnCount > maxColumns)
    return {
      hosts: [],
      skipped: [],
      problems: [problem('import.too-large', { size: columnCount, limit: maxColumns, what: 'columns' })],
    };
  const headerIndex = findHeaderRow(filled);
  const header = headerIndex === undefined ? undefined : filled[headerIndex];
  const body = headerIndex === undefined ? filled : filled.slice(headerIndex + 1);
  const inferred = header && inferColumns(header, body, addressColumn);
  const { columns, addressColumns } = inferred ?? {};
  const vips = header ? readVipColumn(header, body) : [];
  const skipped: SkippedItem[] = [
    ...filled.slice(0, headerIndex ?? 0).map((row) => skippedAt(row.at(0), 'heading')),
    ...(header && inferred ? findUnknownColumns(header, inferred, body) : []).filter(
      ({ name }) => !vips.some(({ from }) => from === name),
    ),
  ];
  const mapRow = header && columns ? (row: Row) => mapRowByHeader(row, columns, header) : createColumnGuesser(body);
  const problems: Problem[] = addressColumns?.isInDoubt
    ? [problem('import.address-columns', { columns: addressColumns.all.map((one) => one.header.slice(0, 80)) })]
    : [];
  const hostRows: FoundRow[] = [];
  const isCommonText = findCommonTexts(body);
  let heading: Cell | undefined;
  for (const row of body) {
    if (hostRows.length > limits.nodes) break;
    const mapped = mapRow(row);
    const rowHeading = columns ? undefined : parseHeading(row);
    // a first heading such as `Nodes:` may cover all rows, so it assigns no role
    if (rowHeading && (heading !== undefined || parseNodeRoles(rowHeading.text) !== 'worker')) heading = rowHeading;
    else if (mapped) {
      const cells = heading ? new Map<Column, Cell>([['roles', heading], ...mapped.cells]) : mapped.cells;
      hostRows.push(
        ...readRow({ ...mapped, cells, remarks: mapped.remarks.filter((text) => !isCommonText(text)) }, skipped, problems),
      );
    } else skipped.push(skippedAt(row.at(0), 'not-understood'));
  }
  const isVip = ({ host, roles }: FoundRow): boolean =>
    roles?.has('vip') === true && toNodeRoles(roles) === undefined && host.address !== undefined;
  const { skipped: skippedHosts, ...classified } = classifyRows(hostRows.filter((row) => !isVip(row)));
  const settings = [
    ...hostRows.filter(isVip).map(({ host }) => vipRowToSetting(host)),
    ...vips,
    ...all.flatMap((row) => parseSettingRow(row) ?? []),
  ];
  return { ...classified, settings, skipped: [...skipped, ...skippedHosts], problems, addressColumns };
}

/** Creates a test for texts that most rows share, and that therefore say nothing about one row. */
function findCommonTexts(rows: readonly Row[]): (text: string) => boolean {
  const counts = new Map<string, number>();
  for (const { cells } of rows.slice(0, limits.nodes))
    for (const text of new Set(cells)) counts.set(text, (counts.get(text) ?? 0) + 1);
  return (text) => (counts.get(text) ?? 0) > Math.max(1, rows.length / 2);
}

/** Fills in the cells that say `同上`: the same as above. */
function fillDittoCells(rows: readonly Row[]): Row[] {
  let above: readonly string[] = [];
  return rows.map((row) => {
    above = row.cells.map((cell, i) => (/^(同上|〃|ditto)$/i.test(cell) ? (above[i] ?? '') : cell));
    return { ...row, cells: above };
  });
}

/** A line such as `masters:` or `[node]`, which gives the rows below it their role. */
function parseHeading({ cells, at }: Row): Cell | undefined {
  const [only = '', ...others] = cells.filter(Boolean);
  const text = only.replace(/^[[【#]+|[\]】:：]+$/g, '');
  const isRole = parseNodeRoles(text) !== undefined || (parseHostRoles(text)?.size ?? 0) > 0;
  return others.length === 0 && text.length < 40 && isRole ? { text, at: at(0) } : undefined;
}

/** Splits a row of three or more addresses, and nothing else, into one row each. Two addresses may belong to one host. */
const splitAddressRow = (row: Row): Row[] =>
  row.cells.length > 2 && row.cells.every(looksLikeAddress)
    ? row.cells.map((cell, i) => ({ cells: [cell], at: () => row.at(i) }))
    : [row];

/** A line of a text, or a cell of a sheet, that was not used. */
const skippedAt = (at: string, reason: SkipReason): SkippedItem => skippedItem(/^\d+$/.test(at) ? 'line' : 'cell', at, reason);

interface FoundRow {
  readonly host: ImportedHost;
  /** Undefined if the row has no role, or an unknown one. */
  readonly roles: ReadonlySet<HostRole> | undefined;
  /** The text of the role cell. */
  readonly role: string | undefined;
}

/** Classifies the rows as nodes, bastions and others. A row without a role is a node, and a master if its name says so. */
function classifyRows(rows: readonly FoundRow[]): Omit<ImportResult, 'settings' | 'problems'> {
  const nameOf = ({ name, address }: ImportedHost): string => name ?? address ?? '';
  // in `master1 10.0.0.11 etcd` the word is what else the host runs, unless other rows state who is a master or a worker
  const statesRoles = rows.some(({ roles }) => roles !== undefined && namesMasterOrWorker(roles));
  const isUnstatedMaster = ({ host, roles }: FoundRow) =>
    !statesRoles && roles?.has('etcd') === true && isMasterByName(nameOf(host));
  const rolesByRow = rows.map((row) =>
    isUnstatedMaster(row)
      ? new Set<HostRole>(['master', 'etcd'])
      : (row.roles ?? (row.role === undefined ? rolesByName(nameOf(row.host)) : undefined)),
  );
  const hasMasters = rows.some(({ role = '' }) => isExplicitMaster(role));
  const roleAssumption = (row: FoundRow): ImportedHost['assumed'] => {
    const { host, role } = row;
    if (role === undefined || isUnstatedMaster(row)) return 'role-from-name';
    return hasMasters && isControlNode(role) && !isMasterByName(nameOf(host)) ? 'control-node' : undefined;
  };
  const byIndex = new Map(rolesByRow.flatMap((roles, i) => (roles === undefined ? [] : [[String(i), roles] as const])));
  const { nodes, bastions, skipped: skippedHosts } = classifyHosts(byIndex);
  const hostAt = (index: string): ImportedHost => rows[Number(index)]?.host ?? {};
  const rowsWithoutRole = rows.some(({ roles, role }) => roles && role)
    ? rows.filter(({ role }, i) => role === undefined && !rolesByRow[i])
    : [];
  return {
    hosts: rows.flatMap((row, i) =>
      rolesByRow[i] === undefined
        ? [row.host]
        : nodes.has(String(i))
          ? [{ ...row.host, roles: nodes.get(String(i)), assumed: roleAssumption(row) }]
          : [],
    ),
    bastions: bastions.map(hostAt).map(({ address = '', port, login }) => ({ address, port, login })),
    skipped: [
      ...skippedHosts.map((one) => ({ ...one, name: nameOf(hostAt(one.name)) })),
      ...rowsWithoutRole.map(({ host }) => skippedItem('host', nameOf(host), 'role-empty')),
    ],
  };
}

/** The roles that a host's name stands for: `k8s-master01`, `cp1`, `etcd1`, `k8s-node01`. */
function rolesByName(name: string): ReadonlySet<HostRole> | undefined {
  if (isMasterByName(name)) return new Set(['master']);
  if (isEtcdByName(name)) return new Set(['etcd']);
  return /(?<![a-z])(worker|agent)|k8s[_-]?node/i.test(name) && parseNodeRoles(name) === 'worker'
    ? new Set(['worker'])
    : undefined;
}

function readRow({ cells, unknown, remarks }: MappedRow, skipped: SkippedItem[], problems: Problem[]): FoundRow[] {
  skipped.push(...unknown.map((at) => skippedAt(at, 'not-understood')));
  const rowCells = new Map(cells);
  for (const column of ['nodeAddress', 'address'] as const) keepOneAddress(rowCells, column, skipped);
  const [, annotation = ''] = /[(（]([^()（）]*)[)）]$/.exec(rowCells.get('address')?.text ?? '') ?? [];
  splitAddress(rowCells);
  const port = rowCells.get('port');
  if (port) rowCells.set('port', { ...port, text: stripNumberFormat(port.text) });
  const text = (column: Column): string | undefined => rowCells.get(column)?.text;
  const role = rowCells.get('roles');
  const nonNodeRole = inferNonNodeRole({
    name: text('name') ?? text('hostname') ?? '',
    role: role?.text ?? '',
    remarks: [...remarks, annotation],
  });
  const roles = nonNodeRole === undefined ? role && rolesOfCell(role.text) : new Set([nonNodeRole]);
  if (role && !roles?.size) problems.push(problem('import.role', { at: role.at, found: role.text.slice(0, 80) }));
  for (const column of ['port', 'interface', 'labels', 'taints', 'storageRoot'] as const) {
    const entry = rowCells.get(column);
    if (entry) problems.push(...validateCell(column, entry.text, entry.at));
  }
  const becomePassword = text('becomePassword');
  // root needs no sudo password, so for root this is the login password
  const password = text('password') ?? (text('user') === 'root' ? becomePassword : undefined);
  const common: ImportedHost = {
    ...pickFields(text, ['port', 'interface', 'labels', 'taints', 'storageRoot']),
    ...optionalLogin({ user: text('user'), password, becomePassword }),
  };
  const recognizedRoles = roles?.size === 0 ? undefined : roles;
  const hosts = expandRow(rowCells, problems);
  const ipv6 = rowCells.get('nodeAddressV6');
  if (ipv6 && hosts.length > 1) skipped.push(skippedAt(ipv6.at, 'ipv6-address'));
  return hosts.map((host) => ({
    host: { ...common, ...host, ...(ipv6 && hosts.length === 1 && { nodeAddressV6: ipv6.text }) },
    roles: recognizedRoles,
    role: role?.text,
  }));
}

/** Parses the roles in a role cell, which may be abbreviated to their initials. */
function rolesOfCell(cell: string): ReadonlySet<HostRole> | undefined {
  const roles = parseNodeRoles(cell);
  return parseHostRoles(cell) ?? (roles && new Set(toSpecRoles(roles)));
}

/**
 * Handles a cell with several addresses. If the row names exactly one host, only the first address is kept; otherwise each
 * address is a separate host. An IPv6 address beside the node IP moves to its own column.
 */
function keepOneAddress(rowCells: Map<Column, Cell>, column: 'address' | 'nodeAddress', skipped: SkippedItem[]): void {
  const entry = rowCells.get(column);
  const { ipv4, ipv6 } = parseAddressList(entry?.text ?? '');
  if (entry === undefined || ipv4.length === 0) return;
  const name = expandRange(rowCells.get('name')?.text ?? rowCells.get('hostname')?.text ?? '', 2);
  const namesOneHost = 'all' in name && name.all.length === 1;
  const used = namesOneHost ? ipv4.slice(0, 1) : ipv4;
  rowCells.set(column, { ...entry, text: used.join(', ') });
  // both addresses of a node must be on one NIC
  const isNodeIp = column === 'nodeAddress' || [undefined, used[0]].includes(rowCells.get('nodeAddress')?.text);
  const chosen = isNodeIp && !rowCells.has('nodeAddressV6') ? (ipv6.find(parseNodeIpv6) ?? ipv6[0]) : undefined;
  if (chosen !== undefined) rowCells.set('nodeAddressV6', { ...entry, text: chosen });
  skipped.push(...ipv6.filter((one) => one !== chosen).map((address) => skippedItem('host', address, 'other-address')));
  skipped.push(...ipv4.slice(used.length).map((address) => skippedItem('host', address, 'other-address')));
}

/** Moves the user and the port of an address cell into their own columns. */
function splitAddress(rowCells: Map<Column, Cell>): void {
  const entry = rowCells.get('address');
  const parts = splitAddressCell(entry?.text ?? '');
  if (entry === undefined || parts === undefined) return;
  const { user, address, port } = parts;
  rowCells.set('address', { ...entry, text: address });
  if (user !== undefined && !rowCells.has('user')) rowCells.set('user', { ...entry, text: user });
  if (port !== undefined && !rowCells.has('port')) rowCells.set('port', { ...entry, text: port });
}

type TextColumn = Exclude<Column, 'roles' | 'user' | 'password' | 'becomePassword'>;

const pickFields = (
  text: (column: Column) => string | undefined,
  wanted: readonly TextColumn[],
): Partial<Record<TextColumn, string>> =>
  Object.fromEntries(wanted.flatMap((column) => (text(column) === undefined ? [] : [[column, text(column)]])));

/** Expands a row with a range in its name or address into several hosts. */
function expandRow(rowCells: ReadonlyMap<Column, Cell>, problems: Problem[]): ImportedHost[] {
  const lists: { column: TextColumn; all: readonly string[]; at: string }[] = [];
  for (const column of ['name', 'address', 'nodeAddress', 'hostname'] as const) {
    const entry = rowCells.get(column);
    if (!entry) continue;
    if (isIpv6(entry.text)) {
      lists.push({ column, all: [entry.text], at: entry.at });
      continue;
    }
    const expanded = expandRange(entry.text, limits.nodes);
    if ('error' in expanded) {
      problems.push(
        problem('import.range', { at: entry.at, found: entry.text.slice(0, 80), why: expanded.error, limit: limits.nodes }),
      );
      lists.push({ column, all: [entry.text], at: entry.at });
    } else {
      lists.push({ column, all: expanded.all, at: entry.at });
      problems.push(...expanded.all.flatMap((value) => validateCell(column, value, entry.at)).slice(0, 1));
    }
  }
  const count = Math.max(0, ...lists.map(({ all }) => all.length));
  const mismatched = lists.find(({ all }) => all.length !== count && all.length !== 1);
  if (mismatched) {
    const cell = rowCells.get(mismatched.column)?.text ?? '';
    problems.push(problem('import.range', { at: mismatched.at, found: cell.slice(0, 80), why: 'counts', limit: limits.nodes }));
  }
  const valueAt = (all: readonly string[], column: TextColumn, i: number): string | undefined => {
    const [only] = all;
    if (all.length !== 1 || count === 1) return all[i];
    // one name for many addresses gets numbers; one address for many names is used only once
    return column === 'name' || column === 'hostname' ? `${only}-${i + 1}` : i === 0 ? only : undefined;
  };
  const isNumbered = count > 1 && lists.some(({ column, all }) => column === 'name' && all.length === 1);
  return Array.from({ length: count }, (_, i) => ({
    isNumbered,
    ...Object.fromEntries(
      lists.flatMap(({ column, all }) => (valueAt(all, column, i) === undefined ? [] : [[column, valueAt(all, column, i)]])),
    ),
  }));
}
