import { problem, type Problem } from '../../../problems/problem.ts';
import { limits } from '../../../model/limits.ts';
import { endpointOf, loginOf, type ImportResult, type FoundHost } from '../found.ts';
import { sortedBy } from '../inventory.ts';
import { left, type SkippedItem, type Reason } from '../left.ts';
import { expand } from '../ranges.ts';
import { nodeRolesOf, isControlNode, isMasterByName, rolesIn, rolesOf, saysMaster, type NodeRole } from '../roles.ts';
import { isIpv6, looksLikeAddress, partsOfAddress, severalIn } from './address.ts';
import { unformatted, wrongCell } from './cell.ts';
import type { Column } from './columns.ts';
import { guesserFor } from './guess.ts';
import { otherUse, settingOfRow, vipsBelow } from './planning.ts';
import type { Cell, Row, SortedRow } from './row.ts';
import { columnsOf, sortedByTitles, titlesAt, unknownTitles, withoutComments } from './titles.ts';

/** A table with more columns is not a list of nodes. */
const mostColumns = 64;

/** Reads the hosts of a table. The titles name the columns; without titles, the columns are guessed from their cells. */
export function hostsOfTable(rows: readonly Row[]): ImportResult {
  const all = withRepeated(withoutComments(rows.filter(({ cells }) => cells.some(Boolean))));
  const filled = all.filter((row) => settingOfRow(row) === undefined).flatMap(eachAddress);
  const wide = Math.max(0, ...filled.slice(0, limits.nodes).map(({ cells }) => cells.length));
  if (wide > mostColumns)
    return { hosts: [], left: [], problems: [problem('import.too-large', { size: wide, limit: mostColumns, what: 'columns' })] };
  const at = titlesAt(filled);
  const head = at === undefined ? undefined : filled[at];
  const body = at === undefined ? filled : filled.slice(at + 1);
  const titles = head && columnsOf(head, body);
  const vips = head ? vipsBelow(head, body) : [];
  const notes: SkippedItem[] = [
    ...filled.slice(0, at ?? 0).map((row) => leftAt(row.at(0), 'heading')),
    ...(head && titles ? unknownTitles(head, titles, body) : []).filter(({ name }) => !vips.some(({ from }) => from === name)),
  ];
  const sort = head && titles ? (row: Row) => sortedByTitles(row, titles, head) : guesserFor(body);
  const problems: Problem[] = [];
  const found: FoundRow[] = [];
  const isEverywhere = repeatedIn(body);
  let heading: Cell | undefined;
  for (const row of body) {
    if (found.length > limits.nodes) break;
    const sorted = sort(row);
    const said = titles ? undefined : headingOf(row);
    // `Nodes:` may stand above all of them
    if (said && (heading !== undefined || rolesOf(said.text) !== 'worker')) heading = said;
    else if (sorted) {
      const cells = heading ? new Map<Column, Cell>([['roles', heading], ...sorted.cells]) : sorted.cells;
      found.push(
        ...hostsOfRow({ ...sorted, cells, remarks: sorted.remarks.filter((text) => !isEverywhere(text)) }, notes, problems),
      );
    } else notes.push(leftAt(row.at(0), 'not-understood'));
  }
  const isVip = ({ host, duties }: FoundRow): boolean =>
    duties?.has('vip') === true && rolesIn(duties) === undefined && host.address !== undefined;
  const { left: untaken, ...sorted } = sortedRows(found.filter((row) => !isVip(row)));
  const settings = [
    ...found.filter(isVip).map(({ host }) => endpointOf(host)),
    ...vips,
    ...all.flatMap((row) => settingOfRow(row) ?? []),
  ];
  return { ...sorted, settings, left: [...notes, ...untaken], problems };
}

/** Whether most rows have a text, so that it says nothing about one of them. */
function repeatedIn(rows: readonly Row[]): (text: string) => boolean {
  const counts = new Map<string, number>();
  for (const { cells } of rows.slice(0, limits.nodes))
    for (const text of new Set(cells)) counts.set(text, (counts.get(text) ?? 0) + 1);
  return (text) => (counts.get(text) ?? 0) > Math.max(1, rows.length / 2);
}

/** Fills in the cells that say `同上`: the same as above. */
function withRepeated(rows: readonly Row[]): Row[] {
  let above: readonly string[] = [];
  return rows.map((row) => {
    above = row.cells.map((cell, i) => (/^(同上|〃|ditto)$/i.test(cell) ? (above[i] ?? '') : cell));
    return { ...row, cells: above };
  });
}

/** A line such as `masters:` or `[node]`, which gives the rows below it their role. */
function headingOf({ cells, at }: Row): Cell | undefined {
  const [only = '', ...others] = cells.filter(Boolean);
  const text = only.replace(/^[[【#]+|[\]】:：]+$/g, '');
  const isRole = rolesOf(text) !== undefined || (nodeRolesOf(text)?.size ?? 0) > 0;
  return others.length === 0 && text.length < 40 && isRole ? { text, at: at(0) } : undefined;
}

/** A row that contains only addresses is split into one host each; two addresses may belong to one host. */
const eachAddress = (row: Row): Row[] =>
  row.cells.length > 2 && row.cells.every(looksLikeAddress)
    ? row.cells.map((cell, i) => ({ cells: [cell], at: () => row.at(i) }))
    : [row];

/** A line of a text, or a cell of a sheet, that was not used. */
const leftAt = (at: string, why: Reason): SkippedItem => left(/^\d+$/.test(at) ? 'line' : 'cell', at, why);

interface FoundRow {
  readonly host: FoundHost;
  /** Undefined if the row has no role, or an unknown one. */
  readonly duties: ReadonlySet<NodeRole> | undefined;
  /** What its cell for the role says. */
  readonly role: string | undefined;
}

/** Sorts the rows into nodes, bastions and others. A row without a role is a node, and a master if it is named so. */
function sortedRows(rows: readonly FoundRow[]): Pick<ImportResult, 'hosts' | 'bastions' | 'left'> {
  const nameOf = ({ name, address }: FoundHost): string => name ?? address ?? '';
  const known = rows.map(({ host, duties, role }) => duties ?? (role === undefined ? dutiesByName(nameOf(host)) : undefined));
  const hasMasters = rows.some(({ role = '' }) => saysMaster(role));
  const assumedOf = ({ host, role }: FoundRow): FoundHost['assumed'] => {
    if (role === undefined) return 'role-from-name';
    return hasMasters && isControlNode(role) && !isMasterByName(nameOf(host)) ? 'control-node' : undefined;
  };
  const byIndex = new Map(known.flatMap((duties, i) => (duties === undefined ? [] : [[String(i), duties] as const])));
  const { nodes, bastions, left: untaken } = sortedBy(byIndex);
  const at = (index: string): FoundHost => rows[Number(index)]?.host ?? {};
  const silent = rows.some(({ duties, role }) => duties && role)
    ? rows.filter(({ role }, i) => role === undefined && !known[i])
    : [];
  return {
    hosts: rows.flatMap((row, i) =>
      known[i] === undefined
        ? [row.host]
        : nodes.has(String(i))
          ? [{ ...row.host, roles: nodes.get(String(i)), assumed: assumedOf(row) }]
          : [],
    ),
    bastions: bastions.map(at).map(({ address = '', port, login }) => ({ address, port, login })),
    left: [
      ...untaken.map((one) => ({ ...one, name: nameOf(at(one.name)) })),
      ...silent.map(({ host }) => left('host', nameOf(host), 'role-empty')),
    ],
  };
}

/** The roles that a host's name stands for: `k8s-master01`, `cp1`, `k8s-node01`. */
function dutiesByName(name: string): ReadonlySet<NodeRole> | undefined {
  if (isMasterByName(name)) return new Set(['master']);
  return /(?<![a-z])(worker|agent)|k8s[_-]?node/i.test(name) && rolesOf(name) === 'worker' ? new Set(['worker']) : undefined;
}

function hostsOfRow({ cells, unknown, remarks }: SortedRow, notes: SkippedItem[], problems: Problem[]): FoundRow[] {
  notes.push(...unknown.map((at) => leftAt(at, 'not-understood')));
  const found = new Map(cells);
  for (const column of ['address', 'nodeAddress'] as const) keepOneAddress(found, column, notes);
  const [, addition = ''] = /[(（]([^()（）]*)[)）]$/.exec(found.get('address')?.text ?? '') ?? [];
  takeApart(found);
  const port = found.get('port');
  if (port) found.set('port', { ...port, text: unformatted(port.text) });
  const text = (column: Column): string | undefined => found.get(column)?.text;
  const role = found.get('roles');
  const use = otherUse({ name: text('name') ?? text('hostname') ?? '', role: role?.text ?? '', remarks: [...remarks, addition] });
  const duties = use === undefined ? role && dutiesOfCell(role.text) : new Set([use]);
  if (role && !duties?.size) problems.push(problem('import.role', { at: role.at, found: role.text.slice(0, 80) }));
  for (const column of ['port', 'interface', 'labels', 'taints', 'storageRoot'] as const) {
    const typed = found.get(column);
    if (typed) problems.push(...wrongCell(column, typed.text, typed.at));
  }
  const becomePassword = text('becomePassword');
  // root does not become root: this is the password of the login
  const password = text('password') ?? (text('user') === 'root' ? becomePassword : undefined);
  const common: FoundHost = {
    ...fields(text, ['port', 'interface', 'labels', 'taints', 'storageRoot']),
    ...loginOf({ user: text('user'), password, becomePassword }),
  };
  const known = duties?.size === 0 ? undefined : duties;
  return spread(found, problems).map((host) => ({ host: { ...common, ...host }, duties: known, role: role?.text }));
}

/** The duties in a role's cell; first letters are abbreviations of roles. */
function dutiesOfCell(cell: string): ReadonlySet<NodeRole> | undefined {
  const roles = rolesOf(cell);
  return nodeRolesOf(cell) ?? (roles && new Set(roles === 'both' ? (['master', 'worker'] as const) : [roles]));
}

/**
 * A host may have several addresses in one cell, of which the first is used. Without a name, they are hosts of their own. Addresses
 * of IPv6 are never used.
 */
function keepOneAddress(found: Map<Column, Cell>, column: 'address' | 'nodeAddress', notes: SkippedItem[]): void {
  const typed = found.get(column);
  const { ipv4, ipv6 } = severalIn(typed?.text ?? '');
  if (typed === undefined || ipv4.length === 0) return;
  const name = expand(found.get('name')?.text ?? found.get('hostname')?.text ?? '', 2);
  const isOne = 'all' in name && name.all.length === 1;
  const kept = isOne ? ipv4.slice(0, 1) : ipv4;
  found.set(column, { ...typed, text: kept.join(', ') });
  notes.push(...ipv6.map((address) => left('host', address, 'ipv6')));
  notes.push(...ipv4.slice(kept.length).map((address) => left('host', address, 'other-address')));
}

/** Splits an address cell with additions. */
function takeApart(found: Map<Column, Cell>): void {
  const typed = found.get('address');
  const parts = partsOfAddress(typed?.text ?? '');
  if (typed === undefined || parts === undefined) return;
  const { user, address, port } = parts;
  found.set('address', { ...typed, text: address });
  if (user !== undefined && !found.has('user')) found.set('user', { ...typed, text: user });
  if (port !== undefined && !found.has('port')) found.set('port', { ...typed, text: port });
}

type TextColumn = Exclude<Column, 'roles' | 'user' | 'password' | 'becomePassword'>;

const fields = (
  text: (column: Column) => string | undefined,
  wanted: readonly TextColumn[],
): Partial<Record<TextColumn, string>> =>
  Object.fromEntries(wanted.flatMap((column) => (text(column) === undefined ? [] : [[column, text(column)]])));

/** Expands a row with a range in its name or address into several hosts. */
function spread(found: ReadonlyMap<Column, Cell>, problems: Problem[]): FoundHost[] {
  const lists: { column: TextColumn; all: readonly string[]; at: string }[] = [];
  for (const column of ['name', 'address', 'nodeAddress', 'hostname'] as const) {
    const typed = found.get(column);
    if (!typed) continue;
    if (isIpv6(typed.text)) {
      lists.push({ column, all: [typed.text], at: typed.at });
      continue;
    }
    const expanded = expand(typed.text, limits.nodes);
    if ('wrong' in expanded) {
      problems.push(
        problem('import.range', { at: typed.at, found: typed.text.slice(0, 80), why: expanded.wrong, limit: limits.nodes }),
      );
      lists.push({ column, all: [typed.text], at: typed.at });
    } else {
      lists.push({ column, all: expanded.all, at: typed.at });
      problems.push(...expanded.all.flatMap((value) => wrongCell(column, value, typed.at)).slice(0, 1));
    }
  }
  const count = Math.max(0, ...lists.map(({ all }) => all.length));
  const odd = lists.find(({ all }) => all.length !== count && all.length !== 1);
  if (odd) {
    const cell = found.get(odd.column)?.text ?? '';
    problems.push(problem('import.range', { at: odd.at, found: cell.slice(0, 80), why: 'counts', limit: limits.nodes }));
  }
  const of = (all: readonly string[], column: TextColumn, i: number): string | undefined => {
    const [only] = all;
    if (all.length !== 1 || count === 1) return all[i];
    // one name for many addresses gets numbers; one address for many names is used only once
    return column === 'name' || column === 'hostname' ? `${only}-${i + 1}` : i === 0 ? only : undefined;
  };
  const isNumbered = count > 1 && lists.some(({ column, all }) => column === 'name' && all.length === 1);
  return Array.from({ length: count }, (_, i) => ({
    isNumbered,
    ...Object.fromEntries(
      lists.flatMap(({ column, all }) => (of(all, column, i) === undefined ? [] : [[column, of(all, column, i)]])),
    ),
  }));
}
