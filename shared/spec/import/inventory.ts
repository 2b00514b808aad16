import type { Assumption } from './assumptions.ts';
import { limits } from '../../model/limits.ts';
import type { Roles } from './found.ts';
import { skippedItem, type SkippedItem, type SkipReason } from './skipped.ts';
import {
  parseHostRoles,
  isControlNode,
  isMasterByName,
  isGenericGroup,
  namesMasterOrWorker,
  toNodeRoles,
  isExplicitMaster,
  type HostRole,
} from './roles.ts';

/** A group of hosts and of other groups. */
export interface Group {
  readonly hosts: Set<string>;
  readonly children: Set<string>;
  readonly variables: Map<string, unknown>;
}

/** A host with its variables. Each variable records the group that set it, because some only apply in cluster groups. */
interface InventoryEntry {
  /** Its position in the file, for error messages. */
  readonly at: string;
  readonly variables: { readonly group: string; readonly name: string; readonly value: unknown }[];
}

/** The groups that contain every host. */
const catchAllGroups = new Set(['all', 'ungrouped']);

/** Hosts in groups, and the roles that the groups stand for: Ansible's inventories, and similar files of installers. */
export class Inventory {
  readonly groups = new Map<string, Group>();
  readonly hosts = new Map<string, InventoryEntry>();

  group(name: string): Group {
    const group = this.groups.get(name) ?? { hosts: new Set(), children: new Set(), variables: new Map() };
    this.groups.set(name, group);
    return group;
  }

  /** Adds a host, with the variables that a group sets for it. */
  host(name: string, at: string, group = 'all', variables: Iterable<readonly [string, unknown]> = []): void {
    const host = this.hosts.get(name) ?? { at, variables: [] };
    this.hosts.set(name, host);
    for (const [variable, value] of variables) host.variables.push({ group, name: variable, value });
  }

  /** Whether the node limit is exceeded, so that no more hosts may be added. */
  get isFull(): boolean {
    return this.hosts.size > limits.nodes;
  }

  /** A group and its descendants. Groups in a cycle are visited once. */
  private withDescendants(name: string): Set<string> {
    // iterating over a Set also visits the entries that are added meanwhile
    const all = new Set([name]);
    for (const next of all) this.groups.get(next)?.children.forEach((child) => all.add(child));
    return all;
  }

  /** The hosts of a group and of all groups below it. */
  membersOf(name: string): Set<string> {
    return new Set([...this.withDescendants(name)].flatMap((group) => [...(this.groups.get(group)?.hosts ?? [])]));
  }

  /** The roles that a group's name stands for; empty if it names none. `server` means a master only if there are agents too. */
  groupRoles(name: string): ReadonlySet<HostRole> {
    if (catchAllGroups.has(name) || (/^servers?$/i.test(name) && !this.hasAgents)) return new Set();
    return parseHostRoles(name) ?? new Set();
  }

  /** Whether a group or one below it names a role in the cluster. */
  belongsToCluster(name: string): boolean {
    return [...this.withDescendants(name)].some((group) => catchAllGroups.has(group) || parseHostRoles(group) !== undefined);
  }

  /** Whether a generic group such as `nodes` contains both masters and workers, so that it assigns no role. */
  private isEveryNode(name: string, rolesByGroup: ReadonlyMap<string, ReadonlySet<HostRole>>): boolean {
    if (!isGenericGroup(name)) return false;
    const below = [...this.withDescendants(name)].filter((group) => group !== name);
    const roles = new Set(below.flatMap((group) => [...(rolesByGroup.get(group) ?? [])]));
    return roles.has('master') && roles.has('worker');
  }

  private get hasAgents(): boolean {
    return [...this.groups.keys()].some((name) => /agent|worker|k3s|rke/i.test(name));
  }

  /** Classifies the hosts as nodes and bastions, and lists why the others are neither. */
  classify(): ClassifiedHosts & { readonly assumed: ReadonlyMap<string, Assumption> } {
    const rolesByHost = new Map<string, Set<HostRole>>([...this.hosts.keys()].map((name) => [name, new Set()]));
    const unknownGroups: string[] = [];
    const rolesByGroup = new Map([...this.groups.keys()].map((name) => [name, this.groupRoles(name)] as const));
    const hasMasterGroup = [...rolesByGroup].some(([name, assigned]) => assigned.has('master') && !isGenericGroup(name));
    const hasMasterHostName = !hasMasterGroup && [...this.hosts.keys()].some(isMasterByName);
    const assumed = new Map<string, Assumption>();
    const masters = new Set(
      [...rolesByGroup].flatMap(([name, assigned]) =>
        assigned.has('master') && isExplicitMaster(name) ? [...this.membersOf(name)] : [],
      ),
    );
    for (const [name, groupRoles] of rolesByGroup) {
      const assigned = this.isEveryNode(name, rolesByGroup) ? new Set<HostRole>() : groupRoles;
      // if the only group is a generic one such as `nodes`, host names decide which hosts are masters
      const isByName = hasMasterHostName && isGenericGroup(name) && namesMasterOrWorker(assigned);
      const members = this.membersOf(name);
      for (const host of members) {
        const hostRoles = isByName ? new Set<HostRole>([isMasterByName(host) ? 'master' : 'worker']) : assigned;
        if (isByName) assumed.set(host, 'role-from-name');
        else if (masters.size > 0 && !masters.has(host) && isControlNode(name)) assumed.set(host, 'control-node');
        hostRoles.forEach((role) => rolesByHost.get(host)?.add(role));
      }
      if (assigned.size === 0 && members.size > 0 && !catchAllGroups.has(name)) unknownGroups.push(name);
    }
    const classified = classifyHosts(rolesByHost);
    const missing = [...this.groups.values()].flatMap(({ hosts }) => [...hosts]).filter((host) => !this.hosts.has(host));
    return {
      ...classified,
      assumed,
      skipped: [
        ...classified.skipped,
        ...(classified.areRolesKnown ? [] : unknownGroups.map((name) => skippedItem('group', name, 'no-roles'))),
        ...missing.map((host) => skippedItem('host', host, 'not-listed')),
      ],
    };
  }
}

export interface ClassifiedHosts {
  /** The nodes, with their roles if known. */
  readonly nodes: ReadonlyMap<string, Roles | undefined>;
  readonly bastions: readonly string[];
  readonly areRolesKnown: boolean;
  readonly skipped: readonly SkippedItem[];
}

const nonNodeRoles = ['registry', 'vip', 'balancer', 'storage', 'deployer'] as const satisfies readonly (HostRole & SkipReason)[];

/** Classifies hosts by their roles. If no host is a master or a worker, all hosts without another role are nodes. */
export function classifyHosts(rolesByHost: ReadonlyMap<string, ReadonlySet<HostRole>>): ClassifiedHosts {
  const areRolesKnown = [...rolesByHost.values()].some(namesMasterOrWorker);
  const nodes = new Map<string, Roles | undefined>();
  const bastions: string[] = [];
  const skipped: SkippedItem[] = [];
  for (const [name, assigned] of rolesByHost) {
    const roles = toNodeRoles(assigned);
    const other = nonNodeRoles.find((role) => assigned.has(role));
    if (roles !== undefined) nodes.set(name, roles);
    else if (assigned.has('bastion')) bastions.push(name);
    else if (other !== undefined) skipped.push(skippedItem('host', name, other));
    else if (areRolesKnown) skipped.push(skippedItem('host', name, 'no-role'));
    else nodes.set(name, undefined);
  }
  return { nodes, bastions, areRolesKnown, skipped };
}
