import { normalizeInput } from '../../draft/normalize.ts';
import { limits } from '../../../model/limits.ts';
import type { Roles } from '../found.ts';
import { parseNodeRoles } from '../roles.ts';
import { isIpv6, looksLikeAddress } from './address.ts';
import type { Column } from './columns.ts';
import { isRowNumber, type Cell, type Row, type MappedRow } from './row.ts';

// Without a header row, a cell may be anything, even a password. So a cell is only used if its format and position are
// unambiguous: a name comes before the address or right after it, and a user is a well-known one or is followed by a password.
// Everything else is reported.

/** A row may have a few other cells, such as the memory. A sentence with an address in it has more. */
const maxUnknownCells = 4;

/** A non-empty cell; `role` is set if its text can be parsed as a node role. */
interface Word extends Cell {
  readonly role: Roles | undefined;
}
/** Whether a word can only be a role, as `master`. `master1` and `k8s-master` may be names. */
const isOnlyRole = ({ text, role }: Word): boolean => role !== undefined && !/\d/.test(text);
/** Smaller numbers are CPU counts or memory sizes. */
const isPort = ({ text }: Cell): boolean => /^(22|\d{3,5})(\.0+)?$/.test(normalizeInput(text));
const isWellKnownUser = (text: string): boolean =>
  /^(root|admin|administrator|ubuntu|centos|debian|rocky|ops|deploy|kylin|uos|ec2-user)$/.test(text);
/** A word with small and capital letters is more likely a password. */
const looksLikeName = ({ text }: Cell): boolean =>
  /^[a-z][\w.:[\]-]*$/i.test(text) && (text === text.toLowerCase() || text === text.toUpperCase());

/** Whether an unused word is a remark about the host. Other words, such as `ansible`, may be users. */
const isRemark = (text: string): boolean => /\p{Script=Han}|^\W?vip\W?$/iu.test(text);

/** Whether two words are a user and a password. `hunter2` is not taken for a user, because digits suggest a password. */
function areUserAndPassword({ text: user }: Cell, { text: password }: Cell, hasName: boolean): boolean {
  // `4C8G` is the size of a host, `web.example.com` another name of `web`
  const isPassword = /^[!-~]+$/.test(password) && !/^(\d+(c|[mgt]i?b?))+$/i.test(password) && !password.startsWith(`${user}.`);
  if (hasName) return isPassword && /^([a-z_-]+|k8s|(root|admin|user|ops)0?\d)$/.test(user);
  // the first word may also be the name
  return isPassword && /^[a-z]+$/.test(user) && /[^a-z]/.test(password);
}

/** The cells of a row, split around its addresses. */
interface Parts {
  readonly addresses: readonly Word[];
  /** The IPv6 addresses of a row that has an IPv4 address too. */
  readonly ipv6: readonly Word[];
  /** The words before the first address. */
  readonly before: readonly Word[];
  readonly after: readonly Word[];
}

/** The filled cells of a row, without its number and without a comment at its end. Undefined if it has no address. */
function splitRow({ cells, at }: Row): Parts | undefined {
  // after a user, `#` may begin a password
  const isComment = (text: string, i: number) =>
    text === '#' ||
    (text.startsWith('#') && !isRowNumber(text) && !/@/.test(cells[i - 1] ?? '') && !isWellKnownUser(cells[i - 1] ?? ''));
  const comment = cells.findIndex(isComment);
  const all = cells
    .slice(0, comment === -1 ? cells.length : comment)
    .map((text, i) => ({ text: text.replace(/\s#\s.*$/, ''), at: at(i) }))
    .filter(({ text }) => text !== '');
  const isAddressCell = all.some(({ text }) => looksLikeAddress(text)) ? looksLikeAddress : isIpv6;
  const isAddress = all.map(({ text }) => isAddressCell(text));
  const first = isAddress.indexOf(true);
  if (first === -1) return undefined;
  const words = all.map((cell): Word => ({ ...cell, role: parseNodeRoles(cell.text) }));
  // after a user, anything may be a password
  const isOtherFamily = ({ text }: Cell, i: number): boolean =>
    !isAddress[i] && isIpv6(normalizeInput(text)) && !isWellKnownUser(all[i - 1]?.text ?? '');
  return {
    ipv6: words.filter(isOtherFamily),
    addresses: words.filter((_, i) => isAddress[i]),
    before: words.slice(0, first).filter((word, i) => !isRowNumber(word.text) && !isOtherFamily(word, i)),
    after: words.filter((word, i) => i > first && !isAddress[i] && !isOtherFamily(word, i)),
  };
}

/** The conventions of the whole list for the words that may be names. */
interface Conventions {
  /** Words that occur in several rows, and therefore are not names. */
  readonly repeated: ReadonlySet<string>;
  /** Whether bare roles such as `master` are host names: they are if another row has `node1`, unless a role is repeated. */
  readonly areRolesNames: boolean;
  readonly areRolesRepeated: boolean;
  readonly hasSeveralRows: boolean;
}

function inferConventions(rows: readonly Parts[]): Conventions {
  const words = rows.flatMap(({ before, after }) => [
    ...before.slice(0, 1),
    ...after.filter((word) =>
      word.role === undefined ? before.every(isOnlyRole) : before.length === 0 && word === nameCandidate(after),
    ),
  ]);
  const last = new Map(words.map(({ text }, i) => [text, i]));
  const repeated = words.filter(({ text }, i) => last.get(text) !== i);
  const areRolesRepeated = repeated.some(isOnlyRole);
  return {
    repeated: new Set(repeated.map(({ text }) => text)),
    areRolesNames: !areRolesRepeated && words.some((word) => word.role !== undefined && !isOnlyRole(word)),
    areRolesRepeated,
    hasSeveralRows: rows.length > 1,
  };
}

/** The word after the address that may be the name: the first one, or the second one after a role. */
function nameCandidate(after: readonly Word[]): Word | undefined {
  const [first, second] = after.filter((word) => !isPort(word));
  return first && second && isOnlyRole(first) && !isOnlyRole(second) ? second : first;
}

/** Creates a function that guesses the columns of a row without a header. It returns undefined for a row that is not a host. */
export function createColumnGuesser(rows: readonly Row[]): (row: Row) => MappedRow | undefined {
  const conventions = inferConventions(rows.slice(0, limits.nodes).flatMap((row) => splitRow(row) ?? []));
  return (row) => {
    const parts = splitRow(row);
    const mapped = parts && guessColumns(parts, conventions);
    return mapped && mapped.unknown.length <= maxUnknownCells ? mapped : undefined;
  };
}

function guessColumns({ addresses, ipv6, before, after }: Parts, conventions: Conventions): MappedRow {
  const cells = new Map<Column, Cell>();
  const unassigned = new Set([...addresses, ...ipv6, ...before, ...after]);
  const assign = (column: Column, word: Word | undefined): void => {
    if (word && unassigned.delete(word)) cells.set(column, word);
  };
  assign('address', addresses[0]);
  assign('nodeAddress', addresses[1]);
  assign('nodeAddressV6', ipv6[0]);

  const user = after.find(({ text }) => isWellKnownUser(text));
  const [beforeUser, afterUser] = user
    ? [after.slice(0, after.indexOf(user)), after.slice(after.indexOf(user) + 1)]
    : [after, []];
  assign('port', beforeUser.find(isPort));
  assign('user', user);
  // `root master` is a role, `root master123` a password
  const isPassword = ({ text, role }: Word) => role === undefined || /\d$/.test(text);
  assign('password', afterUser.find(isPassword));

  const isUserAtAddress = addresses[0]?.text.includes('@') === true;
  const assignOtherUser = (): void => {
    const [first, second, ...others] = after.filter((word) => unassigned.has(word) && word.role === undefined);
    const areAdjacent = first && second && others.length === 0 && after[after.indexOf(first) + 1] === second;
    if (user || isUserAtAddress || !areAdjacent) return;
    if (!areUserAndPassword(first, second, before.length > 0 || cells.has('name'))) return;
    assign('user', first);
    assign('password', second);
  };
  assignOtherUser();
  assign('name', nameBefore(before, conventions) ?? nameAfter(after, isUserAtAddress, conventions));
  assignOtherUser();

  const words = [...before, ...after];
  const isUnassignedRole = (word: Word) => unassigned.has(word) && word.role !== undefined;
  const at = words.findIndex(isUnassignedRole);
  // `master worker etcd` spans three cells
  const [role, ...more] = words.slice(at, at + (words[at + 1]?.role === undefined ? 2 : 3)).filter(isUnassignedRole);
  assign('roles', role);
  if (role) cells.set('roles', { ...role, text: [role, ...more].map(({ text }) => text).join(' ') });
  more.forEach((word) => unassigned.delete(word));

  // `root@10.0.0.11 password`
  if (isUserAtAddress && !user)
    assign(
      'password',
      beforeUser.find((word) => !isPort(word)),
    );
  return {
    cells,
    unknown: [...unassigned].map((word) => word.at),
    remarks: [...unassigned].map(({ text }) => text).filter(isRemark),
  };
}

/** The name among the cells before the address, of which one may be the role. */
const nameBefore = (before: readonly Word[], { areRolesRepeated }: Conventions): Word | undefined =>
  before.find((cell) => !isOnlyRole(cell)) ?? (areRolesRepeated ? undefined : before[0]);

/** The name after the address: `10.0.0.11 master1 master`. */
function nameAfter(after: readonly Word[], isUserAtAddress: boolean, conventions: Conventions): Word | undefined {
  const word = nameCandidate(after);
  if (word === undefined || conventions.repeated.has(word.text)) return undefined;
  const at = after.indexOf(word);
  const [previous, next] = [after[at - 1], after[at + 1]];
  if (isOnlyRole(word)) return conventions.areRolesNames || word.role === next?.role ? word : undefined;
  if (word.role !== undefined) return word;
  // after a role, or after `root@10.0.0.11`, it may be a password
  const isUnambiguous =
    previous?.role === undefined ? !isUserAtAddress || next?.role !== undefined : !isUserAtAddress && conventions.hasSeveralRows;
  return isUnambiguous && looksLikeName(word) ? word : undefined;
}
