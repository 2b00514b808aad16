import type { AccessDraft, BastionDraft, NodeDraft } from '../draft/draft.ts';
import { emptyNode } from '../draft/draft.ts';
import { scopes } from '../draft/secret-names.ts';
import type { FileKind } from '../../problems/file-kinds.ts';
import { problem, type Problem } from '../../problems/problem.ts';
import type { Assumed, Assumption } from './assumed.ts';
import { isIpv6 } from './table/address.ts';
import { wrongCell } from './table/cell.ts';
import { limits } from '../../model/limits.ts';
import {
  endpointOf,
  type ImportResult,
  type FoundBastion,
  type FoundColumns,
  type FoundHost,
  type FoundLogin,
  type FoundSetting,
} from './found.ts';
import { eachOnce, left, type SkippedItem, type Reason } from './left.ts';
import { dutyByName, isMasterByName } from './roles.ts';
import { settled } from './settings.ts';

/** A secret from a list. It goes into the vault under this name, which the draft refers to. */
export interface FoundSecret {
  readonly name: string;
  readonly value: string;
}

/** The result of an import. */
export interface Imported {
  /** The kind of file; undefined if unknown. */
  readonly kind: FileKind | undefined;
  /** Rows for the node table. */
  readonly nodes: readonly NodeDraft[];
  /** The login of most hosts, if the list has any. Other logins are in their rows. */
  readonly access?: AccessDraft;
  readonly bastion?: BastionDraft;
  readonly secrets: readonly FoundSecret[];
  /** The cluster's settings in the list. */
  readonly settings: readonly FoundSetting[];
  /** The roles and names that the list does not state. */
  readonly assumed: readonly Assumed[];
  /** What was not imported, with the reasons. */
  readonly left: readonly SkippedItem[];
  /** What is wrong with the list or should be reviewed. The nodes can be used anyway. */
  readonly problems: readonly Problem[];
}

/** Whether a list contains nothing that a draft can use. */
export const isEmpty = ({ nodes, settings, bastion }: Imported): boolean =>
  nodes.length === 0 && settings.length === 0 && bastion === undefined;

/**
 * Makes rows and secrets from the hosts of a list.
 * @param taken rows that are in the table already; their keys and names are not used again
 */
export function importedFrom(kind: FileKind | undefined, found: ImportResult, taken: readonly NodeDraft[]): Imported {
  const others = found.hosts.filter((host) => otherDuty(host) !== undefined);
  const inside = others.length < found.hosts.length ? found.hosts.filter((host) => !others.includes(host)) : found.hosts;
  const outside = inside === found.hosts ? [] : others;
  const vips = outside.filter((host) => otherDuty(host) === 'vip' && host.address);
  const room = Math.max(0, limits.nodes - taken.length);
  const hosts = withRoles(inside.slice(0, room)).map(withoutIpv6);
  const keys = freeKeys(taken, hosts.length);
  const common = mostShared(hosts);
  const rows = hosts.map((host, i) => ({ host, key: keys[i] ?? `n${i}` }));
  const own = rows.filter(({ host }) => host.login && signature(host.login) !== common?.signature);
  const apart = new Map(own.map(({ host, key }) => [key, host.login ?? {}]));
  const nodes = rows.map(({ host, key }): NodeDraft => {
    const access = apart.get(key);
    return { ...emptyNode(key), ...given(host), ...(access && { access: accessOf(access) }) };
  });
  const { settings, left: unsettled } = settled([...(found.settings ?? []), ...vips.map(endpointOf)], hosts);
  const table = named(nodes, taken);
  const [bastion, ...otherBastions] = found.bastions ?? [];
  const logins = [...(bastion?.login ? [bastion.login] : []), ...hosts.flatMap(({ login }) => login ?? [])];
  const imported = {
    kind,
    nodes: table,
    ...(common && { access: accessOf(common.login) }),
    ...(bastion && { bastion: bastionOf(bastion, common?.login) }),
    secrets: [
      ...(common ? secretsOf(common.login, scopes.common) : []),
      ...(bastion?.login ? secretsOf({ ...bastion.login, becomePassword: undefined }, scopes.bastion) : []),
      ...[...apart].flatMap(([key, login]) => secretsOf(login, scopes.node(key))),
    ],
    settings,
    assumed: assumedOf(hosts, table, found.left),
    left: eachOnce([
      ...found.left,
      ...outside
        .filter((host) => !vips.includes(host))
        .map((host) => left('host', host.name ?? '', otherDuty(host) ?? 'no-role')),
      ...inside
        .slice(0, room)
        .flatMap((host, i) => ipv6Of(host).map((address) => left('host', `${table[i]?.name ?? ''} (${address})`, 'ipv6'))),
      ...unsettled,
      ...otherBastions.map(({ address }) => left('host', address, 'bastion')),
      ...logins.flatMap(unusable),
    ]),
  };
  const wrong = [...found.problems, ...hosts.flatMap(wrongIn), ...(bastion ? wrongAddress(bastion.address, 'bastion') : [])];
  const nameless = imported.nodes.filter(({ address }) => address === '').map(({ name }) => name);
  return {
    ...imported,
    problems: [
      ...wrong,
      ...(nameless.length > 0 ? [problem('import.no-address', { nodes: nameless.slice(0, 20) })] : []),
      ...(hosts.length < inside.length
        ? [problem('import.too-large', { size: taken.length + found.hosts.length, limit: limits.nodes, what: 'nodes' })]
        : wrong.length === 0 && isEmpty({ ...imported, problems: [] })
          ? [problem('import.no-nodes', { rows: 0 })]
          : []),
    ],
  };
}

/** Why a host without roles is no node, if its own name says so: `harbor`, `k8s-vip`. */
function otherDuty({ roles, name = '' }: FoundHost): Reason | undefined {
  const duty = roles === undefined ? dutyByName(name) : undefined;
  return duty === 'bastion' ? 'jump-host' : duty;
}

const ipv6Of = ({ name = '', address = '', nodeAddress = '' }: FoundHost): string[] => [
  ...new Set([name, address, nodeAddress].filter(isIpv6)),
];

/** A host with its IPv4 address if it has one, and otherwise without any: its name and its role are kept. */
function withoutIpv6(host: FoundHost): FoundHost {
  if (ipv6Of(host).length === 0) return host;
  const [name = '', address = '', nodeAddress = ''] = [host.name, host.address, host.nodeAddress].map((text = '') =>
    isIpv6(text) ? '' : text,
  );
  return { ...host, name: name || (host.hostname ?? ''), address: address || nodeAddress, nodeAddress };
}

/** What was decided about each node, grouped. A missing role that is listed as left out is not told twice. */
function assumedOf(hosts: readonly FoundHost[], table: readonly NodeDraft[], told: readonly SkippedItem[]): Assumed[] {
  const roleless = new Set(told.flatMap(({ name, why }) => (why === 'role-empty' ? [name] : [])));
  const all = new Map<Assumption, string[]>();
  hosts.forEach(({ name = '', address = '', roles, assumed, isNumbered }, i) => {
    const final = table[i]?.name ?? '';
    const aboutRole = assumed ?? (roles === undefined && !roleless.has(name || address) ? 'worker' : undefined);
    const aboutName = nameLike(name) === '' ? 'name' : isNumbered ? 'numbered' : final === name.trim() ? undefined : 'renamed';
    for (const why of [aboutRole, aboutName] as const) if (why !== undefined) all.set(why, [...(all.get(why) ?? []), final]);
  });
  return [...all].map(([why, nodes]) => ({ why, nodes }));
}

/** If a list has no roles at all, hosts with a name like `master-1` become masters. */
const withRoles = (hosts: readonly FoundHost[]): readonly FoundHost[] =>
  hosts.some(({ roles }) => roles !== undefined)
    ? hosts
    : hosts.map((host) =>
        isMasterByName(host.name ?? host.hostname ?? '') ? { ...host, roles: 'master', assumed: 'role-from-name' } : host,
      );

const wrongAddress = (address: string, at: string): Problem[] => (address === '' ? [] : wrongCell('address', address, at));

function wrongIn({ at, ...host }: FoundHost): Problem[] {
  if (at === undefined) return [];
  const columns = ['address', 'port', 'nodeAddress', 'interface', 'hostname', 'labels', 'taints', 'storageRoot'] as const;
  return columns.flatMap((column) => {
    const value = column === 'hostname' ? host.hostname?.toLowerCase() : host[column];
    return value === undefined || value === '' ? [] : wrongCell(column, value, at);
  });
}

/** The fields of a row that the list contains, with valid names; values equal to the defaults are left out. */
function given(host: FoundHost): Partial<NodeDraft> {
  const text = (column: keyof FoundColumns): string => (host[column] ?? '').trim().slice(0, 4096);
  return {
    name: nameLike(text('name')),
    address: text('address'),
    port: text('port') === '22' ? '' : text('port'),
    nodeAddress: text('nodeAddress') === text('address') ? '' : text('nodeAddress'),
    interface: text('interface'),
    hostname: nameLike(text('hostname')),
    labels: text('labels'),
    taints: text('taints'),
    storageRoot: text('storageRoot'),
    ...(host.roles && { roles: host.roles }),
  };
}

/** Names in other tools may have upper case and `_`. An address is not a name. */
const nameLike = (name: string): string => (/^[\d.]+$/.test(name) ? '' : name.trim().toLowerCase().replaceAll('_', '-'));

/** Keys for new rows that no row has had before. */
export function freeKeys(taken: readonly NodeDraft[], count: number): string[] {
  const last = Math.max(0, ...taken.map(({ key }) => Number(/^n(\d{1,9})$/.exec(key)?.[1] ?? 0)));
  return Array.from({ length: count }, (_, i) => `n${last + i + 1}`);
}

/** Names the rows without a name: master01, worker01 and so on, without duplicates. */
export function named(nodes: readonly NodeDraft[], taken: readonly NodeDraft[] = []): NodeDraft[] {
  const names = new Set([...taken, ...nodes].map(({ name }) => name));
  const next = new Map<string, number>();
  return nodes.map((node) => {
    if (node.name !== '') return node;
    const stem = node.roles === 'both' ? 'node' : node.roles;
    let name: string;
    let number = next.get(stem) ?? 0;
    do name = `${stem}${String(++number).padStart(2, '0')}`;
    while (names.has(name));
    next.set(stem, number);
    names.add(name);
    return { ...node, name };
  });
}

const signature = (login: FoundLogin): string =>
  JSON.stringify([login.user, login.password, login.key, login.keyFile, login.agent, login.become, login.becomePassword]);

/** The login that most hosts have. */
function mostShared(hosts: readonly FoundHost[]): { login: FoundLogin; signature: string } | undefined {
  const groups = new Map<string, { login: FoundLogin; signature: string; count: number }>();
  for (const { login } of hosts) {
    if (login === undefined) continue;
    const key = signature(login);
    const group = groups.get(key) ?? { login, signature: key, count: 0 };
    groups.set(key, { ...group, count: group.count + 1 });
  }
  return [...groups.values()].reduce<{ login: FoundLogin; signature: string; count: number } | undefined>(
    (best, group) => (best && best.count >= group.count ? best : group),
    undefined,
  );
}

/** The kind of login: a key, a password, a key in another file, or an agent. */
const authOf = ({ key, password, keyFile, agent }: FoundLogin): 'key' | 'password' | 'agent' =>
  key !== undefined ? 'key' : password !== undefined ? 'password' : keyFile !== undefined ? 'key' : agent ? 'agent' : 'password';

function accessOf(login: FoundLogin): AccessDraft {
  const { user = 'root' } = login;
  const auth = authOf(login);
  // users other than root must become root, even if the list does not mention it
  const become = user === 'root' ? 'none' : (login.become ?? 'sudo');
  // with a key, sudo needs no password, unless the list has one
  const same =
    become === 'none' || login.becomePassword === undefined || (auth === 'password' && login.becomePassword === login.password);
  return { user: user.slice(0, 4096), auth, become, becomeSamePassword: same };
}

/** If a list has no user for the bastion, it is the user of the nodes. */
function bastionOf({ address, port, login }: FoundBastion, common: FoundLogin | undefined): BastionDraft {
  const { user = common?.user ?? 'root' } = login ?? {};
  const { password, key, keyFile, agent = false } = login ?? {};
  const isSaid = agent || [password, key, keyFile].some((one) => one !== undefined);
  const auth = authOf((isSaid ? login : common) ?? {});
  return {
    address: address.slice(0, 4096),
    port: port === '22' ? '' : (port ?? '').slice(0, 4096),
    user: user.slice(0, 4096),
    auth,
  };
}

function secretsOf(login: FoundLogin, scope: string): FoundSecret[] {
  const access = accessOf(login);
  const value = access.auth === 'key' ? login.key : login.password;
  const become = access.becomeSamePassword || access.become === 'none' ? undefined : login.becomePassword;
  return [
    ...(value === undefined ? [] : [{ name: `${scope}.${access.auth}`, value }]),
    ...(become === undefined ? [] : [{ name: `${scope}.become`, value: become }]),
  ];
}

/** The parts of a login that a draft cannot use. */
function unusable(login: FoundLogin): SkippedItem[] {
  const { key, keyFile, password, becomePassword } = login;
  const isRoot = accessOf(login).become === 'none';
  return [
    ...(isRoot && becomePassword !== undefined && becomePassword !== password ? [left('setting', 'sudo password', 'root')] : []),
    ...(keyFile !== undefined && key === undefined ? [left('setting', keyFile, 'key-file')] : []),
    ...(key !== undefined && password !== undefined ? [left('setting', 'password', 'other-login')] : []),
  ];
}
