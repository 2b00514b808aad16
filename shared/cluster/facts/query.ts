import type { ClusterSpec } from '../../spec/cluster-spec.ts';

/** What a probe looks for besides the facts that it always collects. */
export interface FactsQuery {
  readonly programs: readonly string[];
  readonly paths: readonly string[];
  /** IPv4 addresses that should be unused. */
  readonly addresses: readonly string[];
  /** On a new host: the users whose expiry is asked for. */
  readonly accounts?: readonly string[];
  /** On a new host: the directory whose disk is measured. */
  readonly disk?: string;
}

/** Where a node has its data. */
type Storage = Readonly<Record<'etcd' | 'containerd' | 'kubelet' | 'logs', string>>;

/** The part of it that one user of the answer needs. */
export interface Needs extends Partial<Pick<FactsQuery, 'programs' | 'paths'>> {
  /** Paths that depend on where a node has its data. */
  readonly data?: (storage: Storage) => readonly string[];
  readonly addresses?: (endpoint: ClusterSpec['endpoint']) => readonly string[];
}

/** The queries of several users, combined without duplicates. */
export function queryFor(
  needs: readonly Needs[],
  endpoint: ClusterSpec['endpoint'] | undefined,
  storages: readonly Storage[],
): FactsQuery {
  const each = (of: (one: Needs) => readonly string[] | undefined) => [...new Set(needs.flatMap((one) => of(one) ?? []))];
  return {
    programs: each(({ programs }) => programs),
    paths: each(({ paths = [], data }) => [...paths, ...(data ? storages.flatMap(data) : [])]),
    addresses: each(({ addresses }) => endpoint && addresses?.(endpoint)),
  };
}
