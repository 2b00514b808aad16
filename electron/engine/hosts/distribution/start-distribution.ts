import type { ClusterSpec } from '../../../../shared/spec/cluster-spec.ts';
import { isChainWorthwhile, mayChainPayOff, type UploadVolume } from '../../../../shared/bundle/distribution/break-even.ts';
import type { SiteNode } from '../../../../shared/cluster/site.ts';
import type { Fleet } from '../fleet.ts';
import { queryContentStore } from '../../node/image-verbs.ts';
import type { Node } from '../../node/node.ts';
import { put, remove } from '../../node/verbs.ts';
import type { Blobs } from '../../resources/context.ts';
import { newKeyPair } from '../../ssh/ssh-key-pair.ts';
import { isPlainUser } from './relay-files.ts';
import { resetRelays, queryBlobStore } from './relay-verbs.ts';
import { ChainDistributor, type BlobDistributor } from './supply.ts';
import type { ChainMember } from './transfer.ts';
import { barqueFiles } from '../../../../shared/model/layout.ts';

/** The inputs for distributing a bundle's verified blobs (image layers and binaries) to the hosts of a run. */
export interface DistributionOptions {
  readonly nodes: readonly SiteNode[];
  readonly fleet: Pick<Fleet, 'nodes'>;
  readonly blobs: Blobs;
  /** The digests that are missing on each host, the most urgent first; the most important hosts first. */
  readonly requiredByHost: ReadonlyMap<string, readonly string[]>;
  readonly distribution: ClusterSpec['distribution'];
}

/**
 * Cleans up the relays of earlier runs, and starts relaying blobs between hosts if that is enabled and, for
 * `auto`, saves enough time. Undefined if each host should receive everything from the operator's machine.
 */
export async function startBlobDistribution(
  { nodes, fleet, blobs, requiredByHost, distribution }: DistributionOptions,
  signal: AbortSignal,
): Promise<BlobDistributor | undefined> {
  const [senders, receivers, missingByHost] = [new Set<string>(), new Set<string>(), new Map<string, readonly string[]>()];
  const members = new Map(nodes.flatMap((host) => toMemberEntry(host, fleet.nodes.get(host.name))));
  // what the hosts have already can only make a chain save less
  const mayRelay = distribution === 'auto' ? mayChainPayOff(estimateLoad(requiredByHost, blobs)) : distribution === 'chain';
  if (!mayRelay) {
    await Promise.allSettled([...members.values()].map(({ node, user }) => node.request([resetRelays(user)], signal)));
    return undefined;
  }
  await Promise.all(
    [...members].map(async ([name, { node, user }]) => {
      const requests = [resetRelays(user), queryBlobStore(), queryContentStore(node.layout.containerdSocket)] as const;
      // hosts that do not answer are left out; their steps will report why
      const answers = await node.request(requests, signal).catch(() => undefined);
      if (!answers || !isPlainUser(user)) return;
      const [capabilities, store, inContainerd] = answers;
      if (capabilities.sends) senders.add(name);
      if (capabilities.receives) receivers.add(name);
      const missing = requiredByHost.get(name)?.filter((digest) => !inContainerd.has(digest)) ?? [];
      const { held: storedBlobs } = store;
      if (missing.some((digest) => !storedBlobs.get(digest)?.complete)) missingByHost.set(name, missing);
    }),
  );
  // keep the order of importance, whichever host answered first
  const byPriority = new Map(
    [...requiredByHost.keys()].flatMap((host) => [[host, missingByHost.get(host)] as const]).filter(hasDigests),
  );
  const [firstHost] = byPriority.keys();
  if (firstHost === undefined || byPriority.size < 2 || senders.size === 0) return undefined;
  const node = members.get(firstHost)?.node;
  if (!node || !(await shouldRelay(distribution, estimateLoad(byPriority, blobs), node, signal))) return undefined;
  return new ChainDistributor({ members, missingDigests: byPriority, blobs, key: newKeyPair(), senders, receivers }, signal);
}

const hasDigests = (entry: readonly [string, readonly string[] | undefined]): entry is readonly [string, readonly string[]] =>
  entry[1] !== undefined;

function toMemberEntry(
  { name, access, address, nodeAddress, port, facts }: SiteNode,
  node: Node | undefined,
): [string, ChainMember][] {
  if (!node) return [];
  const { cards: nics } = facts;
  const sourceAddresses = [...new Set([nodeAddress, address, ...nics.flatMap((nic) => nic.addresses.map((one) => one.address))])];
  return [
    [
      name,
      {
        node,
        user: access.user,
        address: nodeAddress,
        port,
        hostKeys: facts.sshHostKeys ?? [],
        from: sourceAddresses.slice(0, 16),
      },
    ],
  ];
}

/** The bytes that the operator's machine uploads: `direct` to every host, or `chained`, each blob once for the hosts to relay. */
function estimateLoad(missingByHost: ReadonlyMap<string, readonly string[]>, blobs: Blobs): UploadVolume {
  const sum = (digests: Iterable<string>) => [...digests].reduce((bytes, digest) => bytes + blobs.size(digest), 0);
  const all = [...missingByHost.values()].flat();
  return { direct: sum(all), chained: sum(new Set(all)) };
}

async function shouldRelay(
  mode: ClusterSpec['distribution'],
  load: UploadVolume,
  node: Node,
  signal: AbortSignal,
): Promise<boolean> {
  if (mode !== 'auto') return mode === 'chain';
  return isChainWorthwhile(load, (bytes) => measureUpload(bytes, node, signal)).catch(() => false);
}

/** Measures the seconds for sending this many bytes from the operator's machine to a host. */
async function measureUpload(bytes: number, node: Node, signal: AbortSignal): Promise<number> {
  const path = `${barqueFiles.run}/line`;
  const startedAt = performance.now();
  // `own`: a file of Barque, so no backup copy is kept
  await node.request([put(path, 0o600, Buffer.alloc(bytes), 'own'), remove(path, 'own')], signal);
  return (performance.now() - startedAt) / 1000;
}
