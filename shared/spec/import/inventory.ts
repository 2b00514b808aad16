import type { Assumption } from './assumed.ts';
import { limits } from '../../model/limits.ts';
import type { Roles } from './found.ts';
import { left, type SkippedItem, type Reason } from './left.ts';
import { nodeRolesOf, isControlNode, isMasterByName, isVague, rolesIn, saysMaster, type NodeRole } from './roles.ts';

/** A group of hosts and of other groups. */
export interface Group {
  readonly hosts: Set<string>;
  readonly children: Set<string>;
  readonly variables: Map<string, unknown>;
}

/** A host with its variables. Each variable has the group that set it, because some only count there. */
interface Listed {
  readonly at: string;
  readonly given: { readonly group: string; readonly name: string; readonly value: unknown }[];
}

/** The groups that contain every host. */
const general = new Set(['all', 'ungrouped']);

/** Hosts in groups, and the roles that the groups stand for: Ansible's inventories, and similar files of installers. */
export class Inventory {
  readonly groups = new Map<string, Group>();
  readonly hosts = new Map<string, Listed>();

  group(name: string): Group {
    const group = this.groups.get(name) ?? { hosts: new Set(), children: new Set(), variables: new Map() };
    this.groups.set(name, group);
    return group;
  }

  /** Adds a host, with the variables that a group sets for it. */
  host(name: string, at: string, group = 'all', variables: Iterable<readonly [string, unknown]> = []): void {
    const host = this.hosts.get(name) ?? { at, given: [] };
    this.hosts.set(name, host);
    for (const [variable, value] of variables) host.given.push({ group, name: variable, value });
  }

  /** Whether another host may be added. */
  get full(): boolean {
    return this.hosts.size > limits.nodes;
  }

  /** A group and all groups below it. Groups in a circle are visited once. */
  private withBelow(name: string): Set<string> {
    // a set grows while it is walked, and has each group once
    const all = new Set([name]);
    for (const next of all) this.groups.get(next)?.children.forEach((child) => all.add(child));
    return all;
  }

  /** The hosts of a group and of all groups below it. */
  membersOf(name: string): Set<string> {
    return new Set([...this.withBelow(name)].flatMap((group) => [...(this.groups.get(group)?.hosts ?? [])]));
  }

  /** The roles that a group's name stands for; empty if it names none. `server` means a master only if there are agents too. */
  dutiesOfGroup(name: string): ReadonlySet<NodeRole> {
    if (general.has(name) || (/^servers?$/i.test(name) && !this.hasAgents)) return new Set();
    return nodeRolesOf(name) ?? new Set();
  }

  /** Whether a group or one below it names a role in the cluster. */
  isOfCluster(name: string): boolean {
    return [...this.withBelow(name)].some((group) => general.has(group) || nodeRolesOf(group) !== undefined);
  }

  /** Whether a group such as `nodes` stands above masters and workers, so it says nothing about a single host. */
  private isEveryNode(name: string, named: ReadonlyMap<string, ReadonlySet<NodeRole>>): boolean {
    if (!isVague(name)) return false;
    const below = [...this.withBelow(name)].filter((group) => group !== name);
    return rolesIn(new Set(below.flatMap((group) => [...(named.get(group) ?? [])]))) === 'both';
  }

  private get hasAgents(): boolean {
    return [...this.groups.keys()].some((name) => /agent|worker|k3s|rke/i.test(name));
  }

  /** Sorts the hosts into nodes and bastions, and lists why the others are neither. */
  sorted(): Sorted & { readonly assumed: ReadonlyMap<string, Assumption> } {
    const duties = new Map<string, Set<NodeRole>>([...this.hosts.keys()].map((name) => [name, new Set()]));
    const unknown: string[] = [];
    const named = new Map([...this.groups.keys()].map((name) => [name, this.dutiesOfGroup(name)] as const));
    const areMastersNamed = [...named].some(([name, own]) => own.has('master') && !isVague(name));
    const areHostsNamed = !areMastersNamed && [...this.hosts.keys()].some(isMasterByName);
    const assumed = new Map<string, Assumption>();
    const masters = new Set(
      [...named].flatMap(([name, own]) => (own.has('master') && saysMaster(name) ? [...this.membersOf(name)] : [])),
    );
    for (const [name, said] of named) {
      const own = this.isEveryNode(name, named) ? new Set<NodeRole>() : said;
      // if there are only `nodes`, their own names tell which of them are masters
      const isByName = areHostsNamed && isVague(name) && rolesIn(own) !== undefined;
      const members = this.membersOf(name);
      for (const host of members) {
        const meant = isByName ? new Set<NodeRole>([isMasterByName(host) ? 'master' : 'worker']) : own;
        if (isByName) assumed.set(host, 'role-from-name');
        else if (masters.size > 0 && !masters.has(host) && isControlNode(name)) assumed.set(host, 'control-node');
        meant.forEach((duty) => duties.get(host)?.add(duty));
      }
      if (own.size === 0 && members.size > 0 && !general.has(name)) unknown.push(name);
    }
    const sorted = sortedBy(duties);
    const missing = [...this.groups.values()].flatMap(({ hosts }) => [...hosts]).filter((host) => !this.hosts.has(host));
    return {
      ...sorted,
      assumed,
      left: [
        ...sorted.left,
        ...(sorted.areRolesKnown ? [] : unknown.map((name) => left('group', name, 'no-roles'))),
        ...missing.map((host) => left('host', host, 'not-listed')),
      ],
    };
  }
}

export interface Sorted {
  /** The nodes, with their roles if known. */
  readonly nodes: ReadonlyMap<string, Roles | undefined>;
  readonly bastions: readonly string[];
  readonly areRolesKnown: boolean;
  readonly left: readonly SkippedItem[];
}

const others = ['etcd', 'registry', 'vip', 'balancer', 'storage', 'deployer'] as const satisfies readonly (NodeRole & Reason)[];

/** Sorts hosts by their duties. If no host is a master or a worker, all hosts without another duty are nodes. */
export function sortedBy(duties: ReadonlyMap<string, ReadonlySet<NodeRole>>): Sorted {
  const areRolesKnown = [...duties.values()].some((own) => rolesIn(own) !== undefined);
  const nodes = new Map<string, Roles | undefined>();
  const bastions: string[] = [];
  const untaken: SkippedItem[] = [];
  for (const [name, own] of duties) {
    const roles = rolesIn(own);
    const other = others.find((duty) => own.has(duty));
    if (roles !== undefined) {
      nodes.set(name, roles);
      if (own.has('etcd') && !own.has('master')) untaken.push(left('host', name, 'etcd'));
    } else if (own.has('bastion')) bastions.push(name);
    else if (other !== undefined) untaken.push(left('host', name, other));
    else if (areRolesKnown) untaken.push(left('host', name, 'no-role'));
    else nodes.set(name, undefined);
  }
  return { nodes, bastions, areRolesKnown, left: untaken };
}
