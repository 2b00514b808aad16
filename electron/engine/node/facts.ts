import { randomUUID } from 'node:crypto';
import { clockMs, parseFacts } from '../../../shared/cluster/facts/parse.ts';
import type { FactsQuery } from '../../../shared/cluster/facts/query.ts';
import { splitSections, type Sections } from '../../../shared/cluster/facts/sections.ts';
import { hostFacts, type HostFacts } from '../../../shared/model/facts.ts';
import { okay, type Ask, type Results } from './ask.ts';
import type { Node } from './node.ts';

const readClock = (): Ask<{ hostMs: number; receivedMs: number }> => ({
  verb: 'clock',
  args: [],
  seconds: 60,
  read: (answer) => ({ hostMs: clockMs(okay(answer).toString('utf8')), receivedMs: answer.at }),
});

function readSections({ programs, paths, addresses, accounts = [], disk }: FactsQuery): Ask<Sections> {
  const marker = randomUUID();
  return {
    verb: 'facts',
    args: [
      marker,
      ...programs,
      ...paths,
      ...addresses,
      ...accounts.map((user) => `account:${user}`),
      ...(disk === undefined ? [] : [`disk:${disk}`]),
    ],
    seconds: 60,
    read: (answer) => splitSections(okay(answer).toString('utf8'), marker),
  };
}

/**
 * Probes a host in one round trip. If the helper is not running yet it is started first, so that this does not distort the
 * measurement of the clock.
 * @throws {ProblemError} `node.*`, `ssh.*`, `root.*`
 */
export async function probe(node: Node, query: FactsQuery, signal: AbortSignal): Promise<HostFacts> {
  return (await probeWith(node, query, [], signal)).facts;
}

/** Probes a host and sends more requests in the same round trip. @throws {ProblemError} `node.*`, `ssh.*`, `root.*` */
export async function probeWith<const A extends readonly Ask<unknown>[]>(
  node: Node,
  query: FactsQuery,
  extraRequests: A,
  signal: AbortSignal,
): Promise<{ readonly facts: HostFacts; readonly answers: Results<A> }> {
  await node.ask([readClock()], signal);
  const sentMs = Date.now();
  const [clock, sections, ...answers] = await node.ask([readClock(), readSections(query), ...extraRequests], signal);
  return { facts: hostFacts.parse(parseFacts(sections, query, { ...clock, sentMs })), answers };
}
