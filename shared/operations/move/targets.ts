// Turns what the operator has given into the old and the new address of every node, and applies those to a spec and a record.
import { isLeftBehind } from '../../cluster/left-behind.ts';
import type { ClusterRecord } from '../../cluster/record.ts';
import { resolveEndpoint } from '../../components/chosen.ts';
import { contains, toAddress, toNumber } from '../../model/cidr.ts';
import { withIpv6Of } from '../../cluster/dual-stack.ts';
import { stepId } from '../../plan/step-draft.ts';
import { moveNode } from '../../plan/steps/node-lifecycle.ts';
import { duplicatesBy } from '../../preflight/duplicates.ts';
import { problem, type Problem } from '../../problems/problem.ts';
import type { ClusterSpec, NodeSpec } from '../../spec/cluster-spec.ts';
import { type NodeLocation, withEndpointAddress, withLocation } from '../../spec/with-addresses.ts';
import { type AddressEntry, listProblem, vipName } from './address-list.ts';
import type { MoveRequest, MovingHost } from './request.ts';
import { isControlPlane } from '../../spec/roles.ts';

export type Targets = Pick<MoveRequest, 'hosts' | 'endpoint'>;

export const locationOf = ({ address, port, nodeAddress = address }: NodeSpec): NodeLocation => ({ address, port, nodeAddress });

/** Whether a node's SSH address is its node address. A separate one stays unless the operator changes it too. */
export const hasOneAddress = ({ to }: MovingHost): boolean => to.address === to.nodeAddress;

export const changesNodeAddress = ({ from, to }: MovingHost): boolean => from.nodeAddress !== to.nodeAddress;

/** The nodes that a move has started on, or has skipped, and has not finished. */
export const listUnmovedNodes = ({ nodes, left: pendingSteps = [] }: ClusterRecord): ClusterRecord['nodes'] => {
  const pending = new Set(pendingSteps);
  return nodes.filter((node) => pending.has(stepId(moveNode, node)));
};

/** The nodes that a move gives their addresses while the cluster runs, once the move that has skipped them is finished. */
export const listSkippedNodes = (record: ClusterRecord): ClusterRecord['nodes'] => [
  ...record.nodes.filter((node) => isLeftBehind(record, node)),
  ...listUnmovedNodes(record),
];

export interface AppliedList {
  readonly targets: Targets;
  readonly problems: Problem[];
  /** The lines that change no address. */
  readonly unchanged: number[];
}

/**
 * Applies a list to the targets: first its prefixes, and then the entries for single nodes. Plain addresses must be named first.
 * @param wasUsed whether the cluster may have had an address. A row of an earlier move looks like a reversed one.
 */
export function applyEntries(
  initial: Targets,
  entries: readonly AddressEntry[],
  wasUsed: (address: string) => boolean = () => false,
): AppliedList {
  const prefixes = entries.filter((entry) => entry.kind === 'prefix');
  const translate = (address: string): string | undefined => {
    const prefix = prefixes.find(({ from }) => contains(from, address));
    const base = (cidr: string) => toNumber(cidr.replace(/\/\d+$/, ''));
    const translated = prefix && toAddress(toNumber(address) - base(prefix.from) + base(prefix.to));
    if (prefix && translated !== undefined && !contains(prefix.to, translated))
      problems.push(listProblem(prefix.line, 'prefix-too-small', address));
    return translated;
  };
  const problems: Problem[] = [];
  const hosts = new Map(
    initial.hosts.map((host) => {
      const { from, to } = host;
      const nodeAddress = translate(from.nodeAddress) ?? to.nodeAddress;
      const address = hasOneAddress(host) ? nodeAddress : (translate(from.address) ?? to.address);
      return [host.name, { ...host, to: { ...to, address, nodeAddress } }];
    }),
  );
  let endpoint = translate(initial.endpoint.from) ?? initial.endpoint.to;

  const slots = listSlots(initial);
  const given = new Map<Slot, string>();
  const changing = new Set(
    prefixes.filter(({ from, to }) => from !== to && slots.some((slot) => contains(from, slot.from))).map(({ line }) => line),
  );
  const reversed: Problem[] = [];
  for (const entry of entries) {
    if (entry.kind !== 'named' && entry.kind !== 'pair') continue;
    const candidates = entry.kind === 'named' ? slots.filter(({ name }) => name === entry.name) : slots;
    const slot = candidates.find(({ from }) => entry.from === undefined || from === entry.from);
    if (slot === undefined && candidates.some(({ from }) => from === entry.to)) {
      if (!wasUsed(entry.from ?? '')) reversed.push(listProblem(entry.line, 'reversed', entry.to));
      continue;
    }
    if (slot === undefined) problems.push(listProblem(entry.line, 'unknown-old-address', entry.from));
    else if ((given.get(slot) ?? entry.to) !== entry.to) problems.push(listProblem(entry.line, 'listed-twice', slot.name));
    else {
      given.set(slot, entry.to);
      // a node may also be exempted from a prefix
      if (entry.to !== slot.from || prefixes.some(({ from }) => contains(from, slot.from))) changing.add(entry.line);
      const host = hosts.get(slot.name);
      if (host === undefined) endpoint = entry.to;
      else {
        const fields = slot.fields.map((field) => [field, entry.to] as const);
        hosts.set(slot.name, { ...host, to: { ...host.to, ...Object.fromEntries(fields) } });
      }
    }
  }
  return {
    targets: { hosts: [...hosts.values()], endpoint: { ...initial.endpoint, to: endpoint } },
    // a list that changes nothing is that of a finished move, which is used again for the workers that it has skipped
    problems: [...problems, ...(changing.size > 0 ? reversed : [])],
    unchanged: [...new Set(entries.map(({ line }) => line))].filter((line) => line > 0 && !changing.has(line)),
  };
}

/** An old address that a list can replace. A node's name alone means its node address, which comes first. */
interface Slot {
  readonly name: string;
  readonly from: string;
  readonly fields: readonly ('address' | 'nodeAddress')[];
}

const listSlots = ({ hosts, endpoint }: Targets): Slot[] => [
  ...hosts.flatMap((host): Slot[] => {
    const { name, from } = host;
    return hasOneAddress(host)
      ? [{ name, from: from.nodeAddress, fields: ['address', 'nodeAddress'] }]
      : [
          { name, from: from.nodeAddress, fields: ['nodeAddress'] },
          { name, from: from.address, fields: ['address'] },
        ];
  }),
  { name: vipName, from: endpoint.from, fields: [] },
];

/** Why a cluster cannot have these addresses, whatever its hosts say. */
export function checkTargets(spec: ClusterSpec, { hosts, endpoint }: Targets): Problem[] {
  const owners = [...hosts.map(({ name, to }) => ({ name, address: to.nodeAddress })), { name: vipName, address: endpoint.to }];
  const { virtualService, isNodeLocal, vip } = resolveEndpoint(spec.endpoint);
  if (virtualService) return [problem('move.unsupported', { reason: 'endpoint-hosts' })];
  if (isNodeLocal && endpoint.to !== endpoint.from) return [problem('move.unsupported', { reason: 'no-vip' })];
  if (vip !== undefined && Number.isNaN(toNumber(endpoint.to))) return [listProblem(0, 'not-an-address', endpoint.to)];
  return [...duplicatesBy(owners, ({ address }) => address)].map(([address, group]) =>
    problem('move.duplicate', { address, names: group.map(({ name }) => name) }),
  );
}

/** Returns the spec with the new addresses. */
export function withTargets(spec: ClusterSpec, { hosts, endpoint }: Targets): ClusterSpec {
  const locations = new Map(hosts.map(({ name, to }) => [name, to]));
  return {
    ...withEndpointAddress(spec, endpoint.to),
    nodes: spec.nodes.map((row) => withLocation(row, locations.get(row.name) ?? locationOf(row))),
  };
}

/** Returns the record with the new addresses. */
export function recordWithTargets(record: ClusterRecord, targets: Targets): ClusterRecord {
  const addresses = new Map(targets.hosts.map(({ name, to }) => [name, to.nodeAddress]));
  return {
    ...record,
    nodes: record.nodes.map((node) => ({ ...node, nodeAddress: addresses.get(node.name) ?? node.nodeAddress })),
    spec: withTargets(record.spec, targets),
    ...(record.attempted && { attempted: record.attempted.map((spec) => withTargets(spec, targets)) }),
    // a removed master that returns would hold the old VIP, and its address may be another host's now
    ...(record.gone && targets.endpoint.from !== targets.endpoint.to && { gone: [] }),
  };
}

/** Returns the record with the IPv6 addresses of a spec. */
export const recordWithIpv6 = (record: ClusterRecord, spec: ClusterSpec): ClusterRecord => ({
  ...record,
  spec: withIpv6Of(record.spec, spec),
  ...(record.attempted && { attempted: record.attempted.map((one) => withIpv6Of(one, spec)) }),
});

/** The IPv6 addresses that differ between two specs, as `NODE: OLD → NEW`. */
export function listIpv6Changes(before: ClusterSpec, after: ClusterSpec): string[] {
  const old = new Map(before.nodes.map(({ name, nodeAddressV6 }) => [name, nodeAddressV6]));
  return after.nodes.flatMap(({ name, nodeAddressV6: to }) => {
    const from = old.get(name);
    return from === undefined || to === undefined || from === to ? [] : [`${name}: ${from} → ${to}`];
  });
}

/** Whether the record has the new addresses: the move has begun. */
export function hasTargets({ nodes, spec }: ClusterRecord, { hosts, endpoint }: Targets): boolean {
  const addresses = new Map(hosts.map(({ name, to }) => [name, to.nodeAddress]));
  return (
    spec.endpoint.address === endpoint.to &&
    nodes.every(({ name, nodeAddress }) => (addresses.get(name) ?? nodeAddress) === nodeAddress)
  );
}

/** How to reach the targets; undefined if the cluster has them already. */
export function chooseStrategy(record: ClusterRecord, { hosts, endpoint }: Targets): MoveRequest['strategy'] | undefined {
  const unmoved = listSkippedNodes(record);
  const isUnmoved = ({ name }: MovingHost) => unmoved.some((node) => node.name === name);
  const changesCluster = endpoint.from !== endpoint.to || hosts.some((host) => changesNodeAddress(host) && !isUnmoved(host));
  if (changesCluster || listUnmovedNodes(record).some(isControlPlane)) return 'all-at-once';
  return unmoved.length > 0 ? 'catch-up' : undefined;
}
