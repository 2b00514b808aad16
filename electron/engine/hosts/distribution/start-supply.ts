import type { ClusterSpec } from '../../../../shared/spec/cluster-spec.ts';
import { layout } from '../../../../shared/model/layout.ts';
import { isChainWorth, type Load } from '../../../../shared/bundle/distribution/worth.ts';
import type { SiteNode } from '../../../../shared/cluster/site.ts';
import type { Fleet } from '../fleet.ts';
import { content } from '../../node/image-verbs.ts';
import type { Node } from '../../node/node.ts';
import { put, remove } from '../../node/verbs.ts';
import type { Blobs } from '../../resources/context.ts';
import { newKeyPair } from '../../ssh/ssh-key-pair.ts';
import { isPlainUser } from './hop-documents.ts';
import { relays, stored } from './relay-verbs.ts';
import { ChainSupply, type Supply } from './supply.ts';
import type { Member } from './transfer.ts';

/** A distribution of verified blobs to hosts of this run. */
export interface Distribution {
  readonly nodes: readonly SiteNode[];
  readonly fleet: Pick<Fleet, 'nodes'>;
  readonly blobs: Blobs;
  /** The digests that each host lacks, the most urgent first; the most important hosts first. */
  readonly wants: ReadonlyMap<string, readonly string[]>;
  readonly distribution: ClusterSpec['distribution'];
}

/**
 * Removes what an earlier run may have left on the hosts, and starts distributing between hosts if that is enabled and, for
 * `auto`, worth it. Undefined if each host should receive everything from the operator's machine.
 */
export async function startSupply(
  { nodes, fleet, blobs, wants: needs, distribution }: Distribution,
  signal: AbortSignal,
): Promise<Supply | undefined> {
  const [senders, receivers, wants] = [new Set<string>(), new Set<string>(), new Map<string, readonly string[]>()];
  const members = new Map(nodes.flatMap((host) => memberOf(host, fleet.nodes.get(host.name))));
  await Promise.all(
    [...members].map(async ([name, { node, user }]) => {
      const asks = [relays(user), stored(), content(layout.containerdSocket)] as const;
      // hosts that do not answer are left out; their steps will report why
      const answers = await node.ask(asks, signal).catch(() => undefined);
      if (!answers || !isPlainUser(user)) return;
      const [can, store, inContainerd] = answers;
      if (can.sends) senders.add(name);
      if (can.receives) receivers.add(name);
      const lacks = needs.get(name)?.filter((digest) => !inContainerd.has(digest)) ?? [];
      if (lacks.some((digest) => !store.held.get(digest)?.complete)) wants.set(name, lacks);
    }),
  );
  // keep the order of importance, whichever host answered first
  const inOrder = new Map([...needs.keys()].flatMap((host) => [[host, wants.get(host)] as const]).filter(isWanted));
  const [first] = inOrder.keys();
  if (first === undefined || inOrder.size < 2 || senders.size === 0) return undefined;
  const node = members.get(first)?.node;
  if (!node || !(await isChain(distribution, loadOf(inOrder, blobs), node, signal))) return undefined;
  return new ChainSupply({ members, wants: inOrder, blobs, key: newKeyPair(), senders, receivers }, signal);
}

const isWanted = (entry: readonly [string, readonly string[] | undefined]): entry is readonly [string, readonly string[]] =>
  entry[1] !== undefined;

function memberOf({ name, access, address, nodeAddress, port, facts }: SiteNode, node: Node | undefined): [string, Member][] {
  if (!node) return [];
  const from = [...new Set([nodeAddress, address, ...facts.cards.flatMap((nic) => nic.addresses.map((one) => one.address))])];
  return [
    [name, { node, user: access.user, address: nodeAddress, port, hostKeys: facts.sshHostKeys ?? [], from: from.slice(0, 16) }],
  ];
}

function loadOf(wants: ReadonlyMap<string, readonly string[]>, blobs: Blobs): Load {
  const sum = (digests: Iterable<string>) => [...digests].reduce((bytes, digest) => bytes + blobs.size(digest), 0);
  const all = [...wants.values()].flat();
  return { direct: sum(all), once: sum(new Set(all)) };
}

async function isChain(wanted: ClusterSpec['distribution'], load: Load, node: Node, signal: AbortSignal): Promise<boolean> {
  if (wanted !== 'auto') return wanted === 'chain';
  return isChainWorth(load, (bytes) => timeToSend(bytes, node, signal)).catch(() => false);
}

/** The seconds that so many bytes need from the operator's machine to a host. */
async function timeToSend(bytes: number, node: Node, signal: AbortSignal): Promise<number> {
  const path = `${layout.run}/line`;
  const from = performance.now();
  await node.ask([put(path, 0o600, Buffer.alloc(bytes), 'own'), remove(path, 'own')], signal);
  return (performance.now() - from) / 1000;
}
