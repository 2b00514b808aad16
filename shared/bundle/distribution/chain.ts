// Plans how the bundle's blobs reach the hosts: along a chain, in which each host relays them to the next.

/** How much of a blob a host has. `complete` means that its digest was verified. */
export interface BlobProgress {
  readonly bytes: number;
  readonly complete: boolean;
}

/** The blobs to distribute, their target hosts, and what each host already has. */
export interface BlobDistribution {
  /** The digests that each host needs, the most urgent first; the most important hosts first. */
  readonly wants: ReadonlyMap<string, readonly string[]>;
  /** Sizes in bytes. */
  readonly sizes: ReadonlyMap<string, number>;
  /** What each host already has, by host and digest. */
  readonly storedBlobs: ReadonlyMap<string, ReadonlyMap<string, BlobProgress>>;
}

/** The hosts that can take part in a chain, and the pairs that cannot connect. */
export interface ChainTopology {
  /** Hosts that can send to another host. */
  readonly senders: ReadonlySet<string>;
  /** Hosts that another host can send to. */
  readonly receivers: ReadonlySet<string>;
  /** Connections that were tried and failed. */
  readonly blocked: readonly (readonly [from: string, to: string])[];
}

/** The transfer of one blob on one host of a chain. */
export interface ChainTransfer {
  readonly digest: string;
  /** The transfer starts after this many bytes. */
  readonly from: number;
  readonly size: number;
  /** `wire`: over the network, from the previous host or, for the first one, from Barque. `store`: from the host's own disk. */
  readonly source: 'wire' | 'store';
  /** Whether the host stores the blob or only forwards it. */
  readonly shouldStore: boolean;
  /** Whether the host forwards the blob to the next host. */
  readonly shouldForward: boolean;
}

/** A sequence of hosts, each of which forwards data while receiving it. */
export interface Chain {
  readonly links: readonly { readonly host: string; readonly items: readonly ChainTransfer[] }[];
}

/**
 * Builds a chain with as many hosts as possible. Barque uploads each blob once, and only if no earlier host in the chain has it.
 * Hosts that do not fit are served by the next chain or directly. Undefined if a chain cannot help.
 */
export function buildChain(distribution: BlobDistribution, topology: ChainTopology): Chain | undefined {
  const missingByHost = new Map(
    [...distribution.wants].map(([host, digests]) => [host, digests.filter((digest) => !isComplete(distribution, host, digest))]),
  );
  const hosts = orderHosts(distribution, missingByHost, topology);
  const last = hosts.findLastIndex((host) => (missingByHost.get(host)?.length ?? 0) > 0);
  const order = hosts.slice(0, last + 1);
  const digests = new Set(order.flatMap((host) => missingByHost.get(host) ?? []));
  if (digests.size === 0) return undefined;
  const items = order.map((): ChainTransfer[] => []);
  for (const digest of digests) {
    const needsBlob = order.map((host) => missingByHost.get(host)?.includes(digest) ?? false);
    const [first, end] = [needsBlob.indexOf(true), needsBlob.lastIndexOf(true)];
    const source = order.findLastIndex((host, i) => i < first && isComplete(distribution, host, digest));
    const size = distribution.sizes.get(digest) ?? 0;
    const from = Math.min(...order.flatMap((host, i) => (needsBlob[i] ? [receivedBytes(distribution, host, digest, size)] : [])));
    for (let i = Math.max(source, 0); i <= end; i++)
      items[i]?.push({
        digest,
        from,
        size,
        source: i === source ? 'store' : 'wire',
        shouldStore: needsBlob[i] ?? false,
        shouldForward: i < end,
      });
  }
  return { links: order.map((host, i) => ({ host, items: items[i] ?? [] })) };
}

/** The bytes that Barque uploads to the first host of a chain. */
export const uploadedBytes = ({ links: [head] }: Chain): number =>
  (head?.items ?? []).reduce((sum, { source, size, from }) => sum + (source === 'wire' ? size - from : 0), 0);

const isComplete = ({ storedBlobs }: BlobDistribution, host: string, digest: string): boolean =>
  storedBlobs.get(host)?.get(digest)?.complete ?? false;
const receivedBytes = ({ storedBlobs }: BlobDistribution, host: string, digest: string, size: number): number =>
  Math.min(storedBlobs.get(host)?.get(digest)?.bytes ?? 0, size);

/**
 * Orders the hosts of a chain: those with the most data first, since they can serve the others, then by priority. Hosts that
 * cannot forward come last.
 */
function orderHosts(
  distribution: BlobDistribution,
  missingByHost: ReadonlyMap<string, readonly string[]>,
  topology: ChainTopology,
): string[] {
  const isIdle = (host: string) => (missingByHost.get(host) ?? []).length === 0;
  const completeBytes = (host: string) =>
    (distribution.wants.get(host) ?? []).reduce(
      (sum, digest) => sum + (isComplete(distribution, host, digest) ? (distribution.sizes.get(digest) ?? 0) : 0),
      0,
    );
  const candidates = [...distribution.wants.keys()]
    .map((host, rank) => ({
      host,
      rank,
      storedBytes: completeBytes(host),
      canSend: topology.senders.has(host),
      idle: isIdle(host),
    }))
    .filter(({ host, canSend, idle }) => (idle ? canSend : true) && distribution.wants.has(host))
    .sort((a, b) => Number(b.canSend) - Number(a.canSend) || b.storedBytes - a.storedBytes || a.rank - b.rank)
    .map(({ host }) => host);
  const order: string[] = [];
  for (let tail: string | undefined; ;) {
    const index = candidates.findIndex((host) => tail === undefined || canForward(topology, tail, host));
    const [next] = index < 0 ? [] : candidates.splice(index, 1);
    if (next === undefined) return dropIdleHosts(order, isIdle, topology);
    order.push(next);
    tail = next;
  }
}

/** Drops each host that needs no blob, if its neighbours can connect directly. */
function dropIdleHosts(order: readonly string[], isIdle: (host: string) => boolean, topology: ChainTopology): string[] {
  return order.reduce<string[]>((remaining, host, i) => {
    const [before, after] = [remaining.at(-1), order[i + 1]];
    const canSkip = isIdle(host) && before !== undefined && after !== undefined && canForward(topology, before, after);
    return canSkip ? remaining : [...remaining, host];
  }, []);
}

const canForward = ({ senders, receivers, blocked }: ChainTopology, from: string, to: string): boolean =>
  senders.has(from) && receivers.has(to) && !blocked.some(([a, b]) => a === from && b === to);
