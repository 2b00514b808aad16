import type { ClusterSpec } from '../../spec/cluster-spec.ts';

/** What a host probe looks for (executables, paths, addresses) besides the facts that it always collects. */
export interface FactsQuery {
  readonly programs: readonly string[];
  readonly paths: readonly string[];
  /** IPv4 addresses that should be unused. */
  readonly addresses: readonly string[];
  /** On a new host: the accounts whose expiry is checked. */
  readonly accounts?: readonly string[];
  /** On a new host: the directory whose disk is measured. */
  readonly disk?: string;
  /** On a new host: whether its nameservers are queried, which takes a second if one is silent. */
  readonly nameservers?: boolean;
  /** Only the host's name, ids, keys, architecture, IPv4 addresses and `paths`, for a fraction of the time. Other facts are empty. */
  readonly onlyIdentity?: true;
}

/** The data directories of a node. */
type Storage = Readonly<Record<'etcd' | 'containerd' | 'kubelet' | 'logs', string>>;

/** The part of a `FactsQuery` that one check or planner needs. */
export interface FactsNeeds extends Partial<Pick<FactsQuery, 'programs' | 'paths'>> {
  /** Paths that depend on a node's data directories. */
  readonly data?: (storage: Storage) => readonly string[];
  readonly addresses?: (endpoint: ClusterSpec['endpoint']) => readonly string[];
}

/** Combines the needs of several checks into one query, without duplicates. */
export function buildFactsQuery(
  needs: readonly FactsNeeds[],
  endpoint: ClusterSpec['endpoint'] | undefined,
  storages: readonly Storage[],
): FactsQuery {
  const collect = (select: (one: FactsNeeds) => readonly string[] | undefined) => [
    ...new Set(needs.flatMap((one) => select(one) ?? [])),
  ];
  return {
    programs: collect(({ programs }) => programs),
    paths: collect(({ paths = [], data }) => [...paths, ...(data ? storages.flatMap(data) : [])]),
    addresses: collect(({ addresses }) => endpoint && addresses?.(endpoint)),
  };
}
