import { randomUUID } from 'node:crypto';
import { type ClockReading, parseClockMs, parseFacts } from '../../../shared/cluster/facts/parse.ts';
import type { FactsQuery } from '../../../shared/cluster/facts/query.ts';
import { splitSections, type Sections } from '../../../shared/cluster/facts/sections.ts';
import { hostFacts, type HostFacts } from '../../../shared/model/facts.ts';
import { requireSuccess, type NodeRequest, type Results } from './request.ts';
import type { Node } from './node.ts';

const readClock = (): NodeRequest<ClockReading> => ({
  verb: 'clock',
  args: [],
  seconds: 60,
  read: (answer) => ({
    hostMs: parseClockMs(requireSuccess(answer).toString('utf8')),
    sentMs: answer.since ?? answer.at,
    receivedMs: answer.at,
  }),
});

function readSections(query: FactsQuery): NodeRequest<Sections> {
  const { programs, paths, addresses, accounts = [], disk, nameservers, onlyIdentity } = query;
  const marker = randomUUID();
  return {
    verb: 'facts',
    args: [
      marker,
      ...(onlyIdentity ? ['only:identity'] : []),
      ...programs,
      ...paths,
      ...addresses,
      ...accounts.map((user) => `account:${user}`),
      ...(disk === undefined ? [] : [`disk:${disk}`]),
      ...(nameservers === true ? ['dns:53'] : []),
    ],
    seconds: 60,
    isQuery: true,
    read: (answer) => splitSections(requireSuccess(answer).toString('utf8'), marker),
  };
}

/** Gathers a host's facts in one round trip. @throws {ProblemError} `node.*`, `ssh.*`, `root.*` */
export async function probe(node: Node, query: FactsQuery, signal: AbortSignal): Promise<HostFacts> {
  return (await probeWith(node, query, [], signal)).facts;
}

/** Probes a host and sends more requests in the same round trip. @throws {ProblemError} `node.*`, `ssh.*`, `root.*` */
export async function probeWith<const A extends readonly NodeRequest<unknown>[]>(
  node: Node,
  query: FactsQuery,
  extraRequests: A,
  signal: AbortSignal,
): Promise<{ readonly facts: HostFacts; readonly answers: Results<A> }> {
  const [clock, sections, ...answers] = await node.request([readClock(), readSections(query), ...extraRequests], signal);
  return { facts: hostFacts.parse(parseFacts(sections, query, clock)), answers };
}
