import type { ObservedCluster, PlannedOperation, Planner } from './operation.ts';
import { type HostQuery, type HostQueryResult, indexQueryResults } from './queries.ts';

export type Respond = (query: HostQuery) => HostQueryResult | undefined;

/** Plans as the engine does: only the queries that the planner declares get a result. */
export const planWith = <Request, Planned extends PlannedOperation>(
  planner: Planner<Request, Planned>,
  cluster: ObservedCluster,
  request: Request,
  respond: Respond = () => undefined,
): Planned =>
  planner.plan(
    cluster,
    request,
    indexQueryResults((planner.queries?.(cluster, request) ?? []).map((query) => [query, respond(query)])),
  );
