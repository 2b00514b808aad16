import type { FileKind } from '../../../problems/file-kinds.ts';
import type { FormatResult } from '../format.ts';
import type { ImportedBastion, ImportedHost, ImportedSetting, ClusterField } from '../found.ts';
import type { Inventory } from '../inventory.ts';
import { skippedItem, type SkippedItem } from '../skipped.ts';
import { isFalseValue } from '../settings.ts';
import { asString } from '../yaml.ts';
import { readHostConnection, nodeNameVariables } from './connection.ts';
import { k3sAnsible } from './k3s-ansible.ts';
import { kubeasz } from './kubeasz.ts';
import { kubespray } from './kubespray.ts';
import type { AnsibleTool } from './tools.ts';
import { Variables } from './variables.ts';

const commonVariables: readonly (readonly [ClusterField, string])[] = [
  ['kubernetes', 'k8s_version kubernetes_version'],
  ['endpointAddress', 'vip k8s_vip kube_vip api_vip apiserver_vip master_vip keepalived_vip virtual_ip control_plane_endpoint'],
  ['endpointAddress', 'lb_kube_apiserver_ip'],
  ['endpointPort', 'lb_kube_apiserver_port'],
  ['virtualRouterId', 'virtual_router_id keepalived_router_id'],
  ['cni', 'cni cni_plugin network_plugin'],
  ['podSubnet', 'kube_pod_subnet pod_subnet pod_cidr pod_network_cidr cluster_cidr'],
  ['serviceSubnet', 'kube_service_subnet service_subnet service_cidr service_cluster_ip_range'],
  ['nodePorts', 'service_node_port_range'],
  ['dnsDomain', 'kube_dns_domain cluster_domain'],
  ['containerdDir', 'containerd_data_dir'],
  ['kubeletDir', 'kubelet_root_dir kubelet_data_dir'],
  ['timeServers', 'ntp_server'],
];

/** The variables that custom playbooks and smaller installers commonly use. Its patterns never match, so it is the fallback. */
const playbooks: AnsibleTool = {
  kind: 'ansible',
  groups: /(?!)/,
  variables: /(?!)/,
  settings: commonVariables.flatMap(([field, names]) => names.split(' ').map((name) => [field, name] as const)),
};

/** Installers based on Ansible. The first match wins. */
const tools: readonly AnsibleTool[] = [kubeasz, k3sAnsible, kubespray, playbooks];

/** Reads the nodes of an inventory: the groups decide the roles, the variables how to connect. */
export function readInventoryHosts(inventory: Inventory): FormatResult {
  const { nodes, assumed, bastions, skipped: skippedHosts } = inventory.classify();
  const skipped: SkippedItem[] = [...skippedHosts];
  const levels = groupsByDepth(inventory);
  const hostVariables = (host: string): Variables => {
    const inherited = levels.flatMap(({ name: group, members, variables }) =>
      members.has(host) ? [...variables].map(([name, value]) => ({ group, name, value })) : [],
    );
    const all = [...inherited, ...(inventory.hosts.get(host)?.variables ?? [])];
    // in an inventory of several systems, a host may have different names in each
    const isForeignNodeName = ({ group, name }: { group: string; name: string }) =>
      nodeNameVariables.has(name) && !inventory.belongsToCluster(group);
    skipped.push(...all.filter(isForeignNodeName).map(({ name }) => skippedItem('variable', `${name} (${host})`, 'other-group')));
    const applicable = all.filter((one) => !isForeignNodeName(one)).map(({ name, value }) => [name, value] as const);
    return new Variables(new Map(applicable), host, skipped);
  };
  const usedVariables = new Set<string>();
  const jumpHosts: ImportedBastion[] = [];
  const proxiedHosts = new Set<string>();
  const readConnection = (host: string): ImportedHost => {
    const variables = hostVariables(host);
    const { bastion, ...found } = readHostConnection(host, variables);
    if (bastion) {
      jumpHosts.push(bastion);
      proxiedHosts.add(host);
    }
    variables.usedNames.forEach((name) => usedVariables.add(name));
    return found;
  };
  const hosts = [...nodes].map(([name, roles]): ImportedHost => ({
    ...readConnection(name),
    roles,
    assumed: assumed.get(name),
    // the position in the file, for error messages
    at: inventory.hosts.get(name)?.at ?? name,
  }));
  const listedBastions = bastions.map((name): ImportedBastion => {
    const { address = '', port, login } = readConnection(name);
    return { address: address === '' ? name : address, port, login };
  });
  const all = allVariables(inventory);
  // the `vip` of a database in the same inventory is not that of the cluster
  const isClusterGroup = (group: string): boolean =>
    inventory.belongsToCluster(group) || [...inventory.membersOf(group)].some((host) => nodes.has(host));
  const settings = readSettings(allVariables(inventory, isClusterGroup), skipped, usedVariables);
  for (const name of all.keys()) if (!usedVariables.has(name)) skipped.push(skippedItem('variable', name, 'unused'));
  const hostsWithoutBastion = proxiedHosts.size > 0 ? [...nodes.keys()].filter((name) => !proxiedHosts.has(name)) : [];
  return {
    kind: detectKind(inventory, all),
    hosts,
    bastions: uniqueByAddress([...listedBastions, ...jumpHosts]),
    settings,
    skipped: [...skipped, ...hostsWithoutBastion.map((name) => skippedItem('host', name, 'direct'))],
    problems: [],
  };
}

/** Reads cluster settings from a group_vars file, which has no hosts. */
export function readVariableSettings(variables: ReadonlyMap<string, unknown>): FormatResult {
  const skipped: SkippedItem[] = [];
  const usedVariables = new Set<string>();
  const all = new Map([...variables].map(([name, value]) => [name, [value]]));
  const settings = readSettings(all, skipped, usedVariables);
  for (const name of all.keys()) if (!usedVariables.has(name)) skipped.push(skippedItem('variable', name, 'unused'));
  return { hosts: [], settings, skipped, problems: [] };
}

/** Whether a variable belongs to a known installer. */
export const isToolVariable = (name: string): boolean =>
  tools.some(({ variables, settings }) => variables.test(name) || settings.some(([, path]) => path.split('.')[0] === name));

/** Every variable of the inventory that has a value, with its values. */
function allVariables(
  inventory: Inventory,
  includesGroup: (group: string) => boolean = () => true,
): ReadonlyMap<string, readonly unknown[]> {
  const all = new Map<string, unknown[]>();
  const add = (name: string, value: unknown) => {
    if (value === '' || value === null || value === undefined) return;
    const values = all.get(name) ?? [];
    all.set(name, values);
    values.push(value);
  };
  const includedGroups = new Map([...inventory.groups].filter(([group]) => includesGroup(group)));
  for (const { variables } of includedGroups.values()) variables.forEach((value, name) => add(name, value));
  for (const { variables } of inventory.hosts.values())
    for (const { group, name, value } of variables)
      if (includedGroups.has(group) || !inventory.groups.has(group)) add(name, value);
  return all;
}

function readSettings(
  all: ReadonlyMap<string, readonly unknown[]>,
  skipped: SkippedItem[],
  usedVariables: Set<string>,
): ImportedSetting[] {
  const variableSettings = tools.flatMap(({ settings }) =>
    settings.flatMap(([field, path, enabledBy = '']) => {
      const [name = '', ...subkeys] = path.split('.');
      if (all.has(enabledBy)) usedVariables.add(enabledBy);
      if (all.get(enabledBy)?.every((value) => isFalseValue(asString(value) ?? ''))) return [];
      const texts = [...new Set(all.get(name) ?? [])].flatMap((value) =>
        new Variables(new Map([[name, value]]), '', skipped).texts(name, ...subkeys).join(', '),
      );
      if (all.has(name)) usedVariables.add(name);
      return texts.filter((value) => value !== '').map((value) => ({ field, value, from: path }));
    }),
  );
  const readers = tools.flatMap(({ embedded = {} }) => Object.entries(embedded));
  const embeddedSettings = readers.flatMap(([name, read]) =>
    [...new Set(all.get(name))].flatMap((value) => {
      const found = read(asString(value) ?? '');
      if (found === undefined || found.skipped.length + (found.settings?.length ?? 0) === 0) return [];
      usedVariables.add(name);
      skipped.push(...found.skipped.map((one) => skippedItem('variable', `${name}: ${one.name}`, one.why)));
      return (found.settings ?? []).map((one) => ({ ...one, from: `${name}: ${one.from}` }));
    }),
  );
  return [...variableSettings, ...embeddedSettings];
}

function detectKind(inventory: Inventory, all: ReadonlyMap<string, unknown>): FileKind {
  const matchesTool = ({ groups, variables }: AnsibleTool) =>
    [...inventory.groups.keys()].some((name) => groups.test(name)) || [...all.keys()].some((name) => variables.test(name));
  return tools.find(matchesTool)?.kind ?? 'ansible';
}

const uniqueByAddress = (bastions: readonly ImportedBastion[]): ImportedBastion[] => [
  ...new Map(bastions.map((one) => [one.address, one])).values(),
];

/** The groups in the order of their priority in Ansible, highest last: `all`, then by the depth of their nesting. */
function groupsByDepth(inventory: Inventory) {
  const depth = new Map<string, number>();
  let level: readonly string[] = [...inventory.groups.keys()];
  // more levels than groups means that the groups form a cycle
  for (let d = 0; level.length > 0 && d <= inventory.groups.size; d++) {
    for (const name of level) depth.set(name, d);
    level = [...new Set(level.flatMap((name) => [...(inventory.groups.get(name)?.children ?? [])]))];
  }
  return [...inventory.groups]
    .map(([name, { variables }]) => ({
      name,
      variables,
      depth: name === 'all' ? -1 : (depth.get(name) ?? 0),
      members: name === 'all' ? new Set(inventory.hosts.keys()) : inventory.membersOf(name),
    }))
    .sort((a, b) => a.depth - b.depth);
}
