/** How much of a blob a host has. `complete` means that its digest was verified. */
export interface Held {
  readonly bytes: number;
  readonly complete: boolean;
}

/** What has to be distributed, to which hosts, and what they already have. */
export interface Shipment {
  /** The digests that each host needs, the most urgent first; the most important hosts first. */
  readonly wants: ReadonlyMap<string, readonly string[]>;
  /** Sizes in bytes. */
  readonly sizes: ReadonlyMap<string, number>;
  /** By host and digest. */
  readonly held: ReadonlyMap<string, ReadonlyMap<string, Held>>;
}

/** Which hosts can take part in a chain, and which pairs cannot be connected. */
export interface ChainTopology {
  /** Hosts that can send to another host. */
  readonly senders: ReadonlySet<string>;
  /** Hosts that another host can send to. */
  readonly receivers: ReadonlySet<string>;
  /** Connections that were tried and failed. */
  readonly blocked: readonly (readonly [from: string, to: string])[];
}

/** What one host of a chain does with one blob. */
export interface Item {
  readonly digest: string;
  /** The transfer starts after this many bytes. */
  readonly from: number;
  readonly size: number;
  /** Where it comes from: the previous host (for the first one the operator), or the host's own store. */
  readonly source: 'wire' | 'store';
  /** Whether the host keeps the blob or only forwards it. */
  readonly take: boolean;
  /** Whether the host sends it to the next one. */
  readonly onward: boolean;
}

/** A row of hosts, each of which forwards data while receiving it. */
export interface Chain {
  readonly links: readonly { readonly host: string; readonly items: readonly Item[] }[];
}

/**
 * Builds a chain with as many hosts as possible. The operator sends each blob once, and only if no earlier host in the chain has
 * it. Hosts that do not fit are served by the next chain or directly. Undefined if a chain cannot help.
 */
export function chainOf(shipment: Shipment, road: ChainTopology): Chain | undefined {
  const lacking = new Map(
    [...shipment.wants].map(([host, digests]) => [host, digests.filter((d) => !isComplete(shipment, host, d))]),
  );
  const hosts = ordered(shipment, lacking, road);
  const last = hosts.findLastIndex((host) => (lacking.get(host)?.length ?? 0) > 0);
  const row = hosts.slice(0, last + 1);
  const digests = new Set(row.flatMap((host) => lacking.get(host) ?? []));
  if (digests.size === 0) return undefined;
  const items = row.map((): Item[] => []);
  for (const digest of digests) {
    const takes = row.map((host) => lacking.get(host)?.includes(digest) ?? false);
    const [first, end] = [takes.indexOf(true), takes.lastIndexOf(true)];
    const source = row.findLastIndex((host, i) => i < first && isComplete(shipment, host, digest));
    const size = shipment.sizes.get(digest) ?? 0;
    const from = Math.min(...row.flatMap((host, i) => (takes[i] ? [partOf(shipment, host, digest, size)] : [])));
    for (let i = Math.max(source, 0); i <= end; i++)
      items[i]?.push({ digest, from, size, source: i === source ? 'store' : 'wire', take: takes[i] ?? false, onward: i < end });
  }
  return { links: row.map((host, i) => ({ host, items: items[i] ?? [] })) };
}

/** The bytes that the operator sends for a chain. */
export const operatorBytes = ({ links: [head] }: Chain): number =>
  (head?.items ?? []).reduce((sum, { source, size, from }) => sum + (source === 'wire' ? size - from : 0), 0);

const isComplete = ({ held }: Shipment, host: string, digest: string): boolean => held.get(host)?.get(digest)?.complete ?? false;
const partOf = ({ held }: Shipment, host: string, digest: string, size: number): number =>
  Math.min(held.get(host)?.get(digest)?.bytes ?? 0, size);

/**
 * Hosts that lack least come first, since they can send to the others; among equals, the most important ones. Hosts that cannot
 * forward come last.
 */
function ordered(shipment: Shipment, lacking: ReadonlyMap<string, readonly string[]>, road: ChainTopology): string[] {
  const isIdle = (host: string) => (lacking.get(host) ?? []).length === 0;
  const has = (host: string) =>
    (shipment.wants.get(host) ?? []).reduce(
      (sum, d) => sum + (isComplete(shipment, host, d) ? (shipment.sizes.get(d) ?? 0) : 0),
      0,
    );
  const rest = [...shipment.wants.keys()]
    .map((host, rank) => ({ host, rank, has: has(host), sends: road.senders.has(host), idle: isIdle(host) }))
    .filter(({ host, sends, idle }) => (idle ? sends : true) && shipment.wants.has(host))
    .sort((a, b) => Number(b.sends) - Number(a.sends) || b.has - a.has || a.rank - b.rank)
    .map(({ host }) => host);
  const row: string[] = [];
  for (let tail: string | undefined; ;) {
    const at = rest.findIndex((host) => tail === undefined || canHand(road, tail, host));
    const [next] = at < 0 ? [] : rest.splice(at, 1);
    if (next === undefined) return withoutIdle(row, isIdle, road);
    row.push(next);
    tail = next;
  }
}

/** Removes a host that lacks nothing if its neighbours can be connected directly. */
function withoutIdle(row: readonly string[], isIdle: (host: string) => boolean, road: ChainTopology): string[] {
  return row.reduce<string[]>((kept, host, i) => {
    const [before, after] = [kept.at(-1), row[i + 1]];
    const isLeftOut = isIdle(host) && before !== undefined && after !== undefined && canHand(road, before, after);
    return isLeftOut ? kept : [...kept, host];
  }, []);
}

const canHand = ({ senders, receivers, blocked }: ChainTopology, from: string, to: string): boolean =>
  senders.has(from) && receivers.has(to) && !blocked.some(([a, b]) => a === from && b === to);
