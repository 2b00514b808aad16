import type { AccessDraft, BastionDraft, Draft, NodeDraft } from '../draft/draft.ts';
import { emptyNode } from '../draft/draft.ts';
import { normalizeInput } from '../draft/normalize.ts';
import { allocateRowKeys } from '../draft/row-keys.ts';
import { secretScopes } from '../draft/secret-names.ts';
import type { FileKind } from '../../problems/file-kinds.ts';
import { problem, type Problem } from '../../problems/problem.ts';
import type { Assumed, Assumption } from './assumptions.ts';
import { parseNodeIpv6 } from './dual-stack.ts';
import { isIpv6, parseAddressList } from './table/address.ts';
import { validateCell } from './table/cell.ts';
import { limits } from '../../model/limits.ts';
import {
  vipRowToSetting,
  type AddressColumns,
  type ImportResult,
  type ImportedBastion,
  type ImportedColumns,
  type ImportedHost,
  type ImportedLogin,
  type ImportedSetting,
} from './found.ts';
import { uniqueSkipped, skippedItem, type SkippedItem, type SkipReason } from './skipped.ts';
import { nonNodeRoleByName, isMasterByName, isEtcdByName } from './roles.ts';
import { resolveImportedSettings } from './settings.ts';
import { hasRole, toRowRoles, toSpecRoles } from '../draft/row-roles.ts';

/** A secret from an imported list of nodes. It goes into the vault under this name, which the draft refers to. */
export interface FoundSecret {
  readonly name: string;
  readonly value: string;
}

/** The result of an import. */
export interface ImportedHostList {
  /** The kind of file; undefined if unknown. */
  readonly kind: FileKind | undefined;
  /** Rows for the node table. */
  readonly nodes: readonly NodeDraft[];
  /** The new common login: that of most hosts, unless the table has hosts already. Other logins are in their rows. */
  readonly access?: AccessDraft;
  readonly bastion?: BastionDraft;
  readonly secrets: readonly FoundSecret[];
  /** The cluster's settings in the list. */
  readonly settings: readonly ImportedSetting[];
  readonly addressColumns?: AddressColumns | undefined;
  /** The roles and names that the list does not state. */
  readonly assumed: readonly Assumed[];
  /** What was not imported, with the reasons. */
  readonly skipped: readonly SkippedItem[];
  /** What is wrong with the list or should be reviewed. The nodes can be used anyway. */
  readonly problems: readonly Problem[];
}

/** Whether a list contains nothing that a draft can use. */
export const isEmptyImport = ({ nodes, settings, bastion }: ImportedHostList): boolean =>
  nodes.length === 0 && settings.length === 0 && bastion === undefined;

/** The hosts that were entered so far, and how they are reached. */
export type HostTable = Pick<Draft, 'nodes' | 'access' | 'bastion'>;

/** Builds rows and secrets from the hosts of a list. Neither changes anything for a host that is in the table already. */
export function buildImport(kind: FileKind | undefined, found: ImportResult, existing?: HostTable): ImportedHostList {
  const existingRows = existing?.nodes ?? [];
  const known = new Set(existingRows.filter(({ address }) => address !== '').map(sshTarget));
  const isKnown = (host: ImportedHost): boolean => known.has(sshTarget(host));
  const others = found.hosts.filter((host) => nonNodeReason(host) !== undefined);
  const nodeHosts = others.length < found.hosts.length ? found.hosts.filter((host) => !others.includes(host)) : found.hosts;
  const otherHosts = nodeHosts === found.hosts ? [] : others;
  const vips = otherHosts.filter((host) => nonNodeReason(host) === 'vip' && host.address);
  const capacity = Math.max(0, limits.nodes - existingRows.length);
  const newHosts = withoutImpliedEtcd(nodeHosts, existingRows).filter((host) => !isKnown(host));
  const listed = newHosts.slice(0, capacity).map(splitNodeAddress);
  const hosts = inferRolesFromNames(listed).map(withoutIpv6);
  const keys = allocateRowKeys(existingRows, hosts.length);
  const common = known.size === 0 ? findCommonLogin(hosts) : undefined;
  const isCommon = (login: ImportedLogin): boolean =>
    common ? signature(login) === common.signature : existing !== undefined && addsNothingTo(existing.access, login);
  const rows = hosts.map((host, i) => ({ host, key: keys[i] ?? `n${i}` }));
  const rowsWithOwnLogin = rows.filter(({ host }) => host.login && !isCommon(host.login));
  const loginByRow = new Map(rowsWithOwnLogin.map(({ host, key }) => [key, host.login ?? {}]));
  const nodes = rows.map(({ host, key }): NodeDraft => {
    const access = loginByRow.get(key);
    return { ...emptyNode(key), ...rowFields(host), ...(access && { access: toAccessDraft(access) }) };
  });
  const { settings, skipped: skippedSettings } = resolveImportedSettings(
    [...(found.settings ?? []), ...vips.map(vipRowToSetting)],
    hosts,
  );
  const table = withGeneratedNames(nodes, existingRows);
  const [listedBastion, ...otherBastions] = found.bastions ?? [];
  // a list that has nothing but a bastion is meant for the hosts of the table
  const bastion = known.size === 0 || (found.hosts.length === 0 && !existing?.bastion) ? listedBastion : undefined;
  const refusedBastions =
    listedBastion && !bastion && listedBastion.address !== existing?.bastion?.address ? [listedBastion] : [];
  const logins = [...(bastion?.login ? [bastion.login] : []), ...hosts.flatMap(({ login }) => login ?? [])];
  const imported: Omit<ImportedHostList, 'problems'> = {
    kind,
    nodes: table,
    ...(common && { access: toAccessDraft(common.login) }),
    ...(bastion && { bastion: toBastionDraft(bastion, common?.login) }),
    secrets: [
      ...(common ? collectSecrets(common.login, secretScopes.common) : []),
      ...(bastion?.login ? collectSecrets({ ...bastion.login, becomePassword: undefined }, secretScopes.bastion) : []),
      ...[...loginByRow].flatMap(([key, login]) => collectSecrets(login, secretScopes.node(key))),
    ],
    settings,
    addressColumns: found.addressColumns,
    assumed: [...collectAssumptions(hosts, table, found.skipped), ...findUnusedIpv6(table, settings)],
    skipped: uniqueSkipped([
      ...found.skipped,
      ...otherHosts
        .filter((host) => !vips.includes(host))
        .map((host) => skippedItem('host', host.name ?? '', nonNodeReason(host) ?? 'no-role')),
      ...listed.flatMap((host, i) => listSkippedIpv6(host, table[i]?.name ?? '')),
      ...nodeHosts.filter(isKnown).map(({ name, address = '' }) => skippedItem('host', name || address, 'in-table')),
      ...skippedSettings,
      ...refusedBastions.map(({ address }) => skippedItem('host', address, 'table-bastion')),
      ...otherBastions.map(({ address }) => skippedItem('host', address, 'bastion')),
      ...logins.flatMap(findUnusedCredentials),
    ]),
  };
  const invalid = [
    ...found.problems,
    ...hosts.flatMap(validateHost),
    ...(bastion ? validateAddress(bastion.address, 'bastion') : []),
  ];
  const withoutAddress = imported.nodes.filter(({ address }) => address === '').map(({ name }) => name);
  return {
    ...imported,
    problems: [
      ...invalid,
      ...(withoutAddress.length > 0 ? [problem('import.no-address', { nodes: withoutAddress.slice(0, 20) })] : []),
      ...(hosts.length < newHosts.length
        ? [problem('import.too-large', { size: existingRows.length + found.hosts.length, limit: limits.nodes, what: 'nodes' })]
        : invalid.length === 0 && nodeHosts.length === 0 && isEmptyImport({ ...imported, problems: [] })
          ? [problem('import.no-nodes', { rows: 0 })]
          : []),
    ],
  };
}

const sshTarget = ({ address = '', port = '' }: Pick<ImportedHost, 'address' | 'port'>): string =>
  `${normalizeInput(address)}:${normalizeInput(port) || '22'}`;

/** Whether a list says no more about a login than that its user is the common one. */
const addsNothingTo = (common: AccessDraft, login: ImportedLogin): boolean =>
  signature(login) === signature({ user: common.user });

/** The reason to skip a host without roles whose name says that it is not a node: `harbor`, `k8s-vip`. */
function nonNodeReason({ roles, name = '' }: ImportedHost): SkipReason | undefined {
  const role = roles === undefined ? nonNodeRoleByName(name) : undefined;
  return role === 'bastion' ? 'jump-host' : role;
}

/** Moves the IPv6 half of a node IP such as `10.0.0.11,fd00::11` to its own field. */
function splitNodeAddress(host: ImportedHost): ImportedHost {
  const { nodeAddress = '', nodeAddressV6 = '' } = host;
  const { ipv4, ipv6 } = isIpv6(nodeAddress) ? { ipv4: [], ipv6: [nodeAddress] } : parseAddressList(nodeAddress);
  const [first] = ipv6;
  if (first === undefined || ipv6.length > 1 || nodeAddressV6 !== '') return host;
  return { ...host, nodeAddress: ipv4.join(','), nodeAddressV6: first };
}

function listSkippedIpv6(host: ImportedHost, name: string): SkippedItem[] {
  const { nodeAddressV6 = '' } = host;
  const isUnusable = nodeAddressV6 !== '' && parseNodeIpv6(nodeAddressV6) === undefined;
  // a text that is no address may be a secret in the wrong column
  const label = isIpv6(nodeAddressV6) ? `${name} (${nodeAddressV6})` : name;
  return [
    ...ipv6Addresses(host).map((address) => skippedItem('host', `${name} (${address})`, 'ipv6')),
    ...(isUnusable ? [skippedItem('host', label, 'ipv6-address')] : []),
  ];
}

/** Hosts often have IPv6 addresses that their cluster does not use, so these alone do not turn dual stack on. */
function findUnusedIpv6(table: readonly NodeDraft[], settings: readonly ImportedSetting[]): Assumed[] {
  const nodes = table.filter(({ nodeAddressV6 }) => nodeAddressV6 !== undefined).map(({ name }) => name);
  return nodes.length === 0 || settings.some(({ field }) => field === 'dualStack') ? [] : [{ why: 'ipv6-unused', nodes }];
}

const ipv6Addresses = ({ name = '', address = '', nodeAddress = '' }: ImportedHost): string[] => [
  ...new Set([name, address, nodeAddress].filter(isIpv6)),
];

/** Drops the IPv6 addresses in fields that must be IPv4, and keeps the host's IPv4 address, name and role. */
function withoutIpv6(host: ImportedHost): ImportedHost {
  if (ipv6Addresses(host).length === 0) return host;
  const [name = '', address = '', nodeAddress = ''] = [host.name, host.address, host.nodeAddress].map((text = '') =>
    isIpv6(text) ? '' : text,
  );
  return { ...host, name: name || (host.hostname ?? ''), address: address || nodeAddress, nodeAddress };
}

/** Groups the nodes by the assumptions made about them. A missing role that is already listed as skipped is not repeated. */
function collectAssumptions(
  hosts: readonly ImportedHost[],
  table: readonly NodeDraft[],
  skipped: readonly SkippedItem[],
): Assumed[] {
  const roleless = new Set(skipped.flatMap(({ name, why: reason }) => (reason === 'role-empty' ? [name] : [])));
  const all = new Map<Assumption, string[]>();
  hosts.forEach(({ name = '', address = '', roles, assumed, isNumbered }, i) => {
    const finalName = table[i]?.name ?? '';
    const roleAssumption = assumed ?? (roles === undefined && !roleless.has(name || address) ? 'worker' : undefined);
    const nameAssumption =
      normalizeName(name) === '' ? 'name' : isNumbered ? 'numbered' : finalName === name.trim() ? undefined : 'renamed';
    for (const reason of [roleAssumption, nameAssumption] as const)
      if (reason !== undefined) all.set(reason, [...(all.get(reason) ?? []), finalName]);
  });
  return [...all].map(([reason, nodes]) => ({ why: reason, nodes }));
}

/** Other tools name etcd's hosts even if they are the masters. Without the role, a master that is added later gets a member too. */
function withoutImpliedEtcd(hosts: readonly ImportedHost[], existingRows: readonly NodeDraft[]): readonly ImportedHost[] {
  const areMasters = hosts.every((host) => hasRole(host, 'etcd') === hasRole(host, 'master'));
  if (!areMasters || existingRows.some((row) => hasRole(row, 'etcd'))) return hosts;
  return hosts.map((host) =>
    host.roles ? { ...host, roles: toRowRoles(toSpecRoles(host.roles).filter((role) => role !== 'etcd')) } : host,
  );
}

/** If a list has no roles at all, hosts with a name like `master-1` become masters, and those like `etcd-1` etcd hosts. */
const inferRolesFromNames = (hosts: readonly ImportedHost[]): readonly ImportedHost[] =>
  hosts.some(({ roles }) => roles !== undefined)
    ? hosts
    : hosts.map((host) => {
        const name = host.name ?? host.hostname ?? '';
        const roles = isMasterByName(name) ? 'master' : isEtcdByName(name) ? 'etcd' : undefined;
        return roles ? { ...host, roles, assumed: 'role-from-name' } : host;
      });

const validateAddress = (address: string, at: string): Problem[] => (address === '' ? [] : validateCell('address', address, at));

function validateHost({ at, ...host }: ImportedHost): Problem[] {
  if (at === undefined) return [];
  const columns = ['address', 'port', 'nodeAddress', 'interface', 'hostname', 'labels', 'taints', 'storageRoot'] as const;
  return columns.flatMap((column) => {
    const value = column === 'hostname' ? host.hostname?.toLowerCase() : host[column];
    return value === undefined || value === '' ? [] : validateCell(column, value, at);
  });
}

/** The fields of a row that the list contains, with valid names; values equal to the defaults are left out. */
function rowFields(host: ImportedHost): Partial<NodeDraft> {
  const text = (column: keyof ImportedColumns): string => (host[column] ?? '').trim().slice(0, 4096);
  const nodeAddressV6 = parseNodeIpv6(text('nodeAddressV6'));
  return {
    name: normalizeName(text('name')),
    address: text('address'),
    port: text('port') === '22' ? '' : text('port'),
    nodeAddress: text('nodeAddress') === text('address') ? '' : text('nodeAddress'),
    ...(nodeAddressV6 !== undefined && { nodeAddressV6 }),
    interface: text('interface'),
    hostname: normalizeName(text('hostname')),
    labels: text('labels'),
    taints: text('taints'),
    storageRoot: text('storageRoot'),
    ...(host.roles && { roles: host.roles }),
  };
}

/** Names in other tools may have upper case and `_`. An address is not a name. */
const normalizeName = (name: string): string => (/^[\d.]+$/.test(name) ? '' : name.trim().toLowerCase().replaceAll('_', '-'));

/**
 * Names the rows without a name, without duplicates. After `worker-1` and `worker-2` comes `worker-3`; without such a pattern
 * among the existing rows of the same role, the names are master01, worker01 and so on.
 */
export function withGeneratedNames(nodes: readonly NodeDraft[], existingRows: readonly NodeDraft[] = []): NodeDraft[] {
  const names = new Set([...existingRows, ...nodes].map(({ name }) => name));
  const sequences = new Map<NodeDraft['roles'], NameSequence>();
  return nodes.map((node) => {
    if (node.name !== '') return node;
    const sequence = sequences.get(node.roles) ?? findNameSequence(existingRows, node.roles);
    sequences.set(node.roles, sequence);
    let name: string;
    do name = `${sequence.prefix}${String(++sequence.last).padStart(sequence.digits, '0')}`;
    while (names.has(name));
    names.add(name);
    return { ...node, name };
  });
}

interface NameSequence {
  readonly prefix: string;
  readonly digits: number;
  last: number;
}

/** The numbering of the last row with these roles. Names made from addresses, such as `ip-10-0-0-7`, are no numbering. */
function findNameSequence(rows: readonly NodeDraft[], roles: NodeDraft['roles']): NameSequence {
  const numbered = rows.filter((row) => row.roles === roles).map(({ name }) => /^(.*[a-z]-?)(\d{1,4})$/.exec(name));
  const [, prefix, number] = numbered.findLast((match) => match !== null) ?? [];
  return prefix === undefined || number === undefined
    ? { prefix: namePrefix(roles), digits: 2, last: 0 }
    : { prefix, digits: number.length, last: Number(number) };
}

const namePrefix = (roles: NodeDraft['roles']): string => (roles.startsWith('both') ? 'node' : roles.replace('+etcd', ''));

const signature = (login: ImportedLogin): string =>
  JSON.stringify([login.user, login.password, login.key, login.keyFile, login.agent, login.become, login.becomePassword]);

/** The login that most hosts have. */
function findCommonLogin(hosts: readonly ImportedHost[]): { login: ImportedLogin; signature: string } | undefined {
  const groups = new Map<string, { login: ImportedLogin; signature: string; count: number }>();
  for (const { login } of hosts) {
    if (login === undefined) continue;
    const key = signature(login);
    const group = groups.get(key) ?? { login, signature: key, count: 0 };
    groups.set(key, { ...group, count: group.count + 1 });
  }
  return [...groups.values()].reduce<{ login: ImportedLogin; signature: string; count: number } | undefined>(
    (best, group) => (best && best.count >= group.count ? best : group),
    undefined,
  );
}

/** The kind of login: a key, a password, a key in another file, or an agent. */
const authKind = ({ key, password, keyFile, agent }: ImportedLogin): 'key' | 'password' | 'agent' =>
  key !== undefined ? 'key' : password !== undefined ? 'password' : keyFile !== undefined ? 'key' : agent ? 'agent' : 'password';

function toAccessDraft(login: ImportedLogin): AccessDraft {
  const { user = 'root' } = login;
  const auth = authKind(login);
  // users other than root must become root, even if the list does not mention it
  const become = user === 'root' ? 'none' : (login.become ?? 'sudo');
  // with a key, sudo needs no password, unless the list has one
  const usesLoginPassword =
    become === 'none' || login.becomePassword === undefined || (auth === 'password' && login.becomePassword === login.password);
  return { user: user.slice(0, 4096), auth, become, becomeSamePassword: usesLoginPassword };
}

/** Builds the bastion's draft. If the list has no user for the bastion, the nodes' user is used. */
function toBastionDraft({ address, port, login }: ImportedBastion, common: ImportedLogin | undefined): BastionDraft {
  const { user = common?.user ?? 'root' } = login ?? {};
  const { password, key, keyFile, agent = false } = login ?? {};
  const hasOwnCredentials = agent || [password, key, keyFile].some((one) => one !== undefined);
  const auth = authKind((hasOwnCredentials ? login : common) ?? {});
  return {
    address: address.slice(0, 4096),
    port: port === '22' ? '' : (port ?? '').slice(0, 4096),
    user: user.slice(0, 4096),
    auth,
  };
}

function collectSecrets(login: ImportedLogin, scope: string): FoundSecret[] {
  const access = toAccessDraft(login);
  const value = access.auth === 'key' ? login.key : login.password;
  const become = access.becomeSamePassword || access.become === 'none' ? undefined : login.becomePassword;
  return [
    ...(value === undefined ? [] : [{ name: `${scope}.${access.auth}`, value }]),
    ...(become === undefined ? [] : [{ name: `${scope}.become`, value: become }]),
  ];
}

/** The parts of a login that a draft cannot use. */
function findUnusedCredentials(login: ImportedLogin): SkippedItem[] {
  const { key, keyFile, password, becomePassword } = login;
  const isRoot = toAccessDraft(login).become === 'none';
  return [
    ...(isRoot && becomePassword !== undefined && becomePassword !== password
      ? [skippedItem('setting', 'sudo password', 'root')]
      : []),
    ...(keyFile !== undefined && key === undefined ? [skippedItem('setting', keyFile, 'key-file')] : []),
    ...(key !== undefined && password !== undefined ? [skippedItem('setting', 'password', 'other-login')] : []),
  ];
}
