/** A read-only command on a host that runs before an operation is planned. */
export interface HostQuery {
  /** The node's name in the spec. */
  readonly host: string;
  readonly argv: readonly string[];
}

export interface HostQueryResult {
  readonly status: number;
  readonly output: string;
  readonly errors?: string;
}

/** Looks up a query's result. The status is 127 if it did not run: the host is unreachable, or the planner did not declare it. */
export type QueryResultLookup = (query: HostQuery) => HostQueryResult;

/** Indexes results by their queries, so that no planner depends on their order. */
export function indexQueryResults(
  queryResults: readonly (readonly [HostQuery, HostQueryResult | undefined])[],
): QueryResultLookup {
  const key = ({ host, argv }: HostQuery): string => JSON.stringify([host, argv]);
  const results = new Map(queryResults.map(([query, result]) => [key(query), result]));
  return (query) => results.get(key(query)) ?? { status: 127, output: '' };
}
