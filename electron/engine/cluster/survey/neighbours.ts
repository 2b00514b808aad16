import type { HostFacts } from '../../../../shared/model/facts.ts';
import { type Missed, missed } from '../../../../shared/model/neighbours.ts';
import type { ClusterSpec } from '../../../../shared/spec/cluster-spec.ts';
import { surveyedSite } from '../../../../shared/cluster/site.ts';
import { type Attempt, attemptsOf, flowOf, isSwallowed, triedAs } from '../../../../shared/preflight/connectivity/attempts.ts';
import { concurrently } from '../../util/concurrently.ts';
import type { Fleet } from '../../hosts/fleet.ts';
import { type CommandResult, run } from '../../node/verbs.ts';
import { attemptsScript } from './attempts-script.ts';

/** For all of a host's attempts together, in seconds. */
const patience = 60;
const timedOut = 124;

const argumentOf = ({ kind, what, to }: Attempt) => `${kind}:${what}:${to.nodeAddress}`;

/** Runs the script on a host with these arguments. */
export type Trying = (host: string, attempts: readonly string[]) => Promise<Pick<CommandResult, 'status' | 'output'>>;

/** What did not succeed. An attempt has succeeded only if the script says that it got that far. */
function missedOf(sent: readonly Attempt[], { status, output }: Awaited<ReturnType<Trying>>): Missed[] {
  const said = new Map(output.split('\n').map((line) => [line.split(' ', 1)[0], line.split(' ', 3).slice(1)]));
  const done = Number(said.get('done')?.[0]);
  return sent.flatMap((attempt, at): Missed[] => {
    const [outcome, found] = said.get(argumentOf(attempt)) ?? [];
    if (outcome === undefined && at < done) return [];
    const { name: to, address: reachedAt, facts } = attempt.to;
    // a name may lead to another NIC of the same host
    const own = [reachedAt, ...facts.cards.flatMap(({ addresses }) => addresses.map(({ address }) => address))];
    if (found !== undefined && !found.startsWith('127.') && own.includes(found)) return [];
    const about = { flow: flowOf(attempt), to };
    const told = outcome === undefined ? undefined : missed.safeParse({ ...about, outcome, ...(found && { found }) }).data;
    return [told ?? { ...about, outcome: status === timedOut ? 'time' : 'program' }];
  });
}

/** Has new hosts and all others try each other, and adds the results to their facts. A host that is unreachable is left out. */
export async function tryNeighbours(spec: ClusterSpec, facts: Map<string, HostFacts>, trying: Trying): Promise<void> {
  if (facts.size < 2 || [...facts.values()].every(({ cluster }) => cluster !== undefined)) return;
  const { nodes } = surveyedSite({ ...spec, nodes: spec.nodes.filter(({ name }) => facts.has(name)) }, '', facts);
  const attemptsFrom = attemptsOf({ spec, nodes });
  const listening = new Set<string>();
  const results = await concurrently(nodes, nodes.length, async (node) => {
    const all = attemptsFrom(node);
    const sent = all.filter((one) => !isSwallowed(one));
    const ran = await trying(node.name, sent.map(argumentOf));
    for (const [, kind = ''] of ran.output.matchAll(/^listens (vrrp|ipip)$/gm))
      listening.add(`${kind.toUpperCase()} ${node.name}`);
    const unsent = all.filter(isSwallowed).map((one): Missed => ({ flow: flowOf(one), to: one.to.name, outcome: 'listens' }));
    return { node, found: [...missedOf(sent, ran), ...unsent] };
  });
  const judged = (one: Missed): Missed => (listening.has(`${one.flow} ${one.to}`) ? { ...one, outcome: 'listens' } : one);
  for (const { node, found } of results)
    facts.set(node.name, { ...node.facts, neighbours: { as: triedAs(spec, node), missed: found.map(judged) } });
}

/** The same on connected hosts: one round trip to each, and none without a new host. Installs and changes nothing. */
export const askNeighbours = (
  spec: ClusterSpec,
  { nodes }: Pick<Fleet, 'nodes'>,
  facts: Map<string, HostFacts>,
  signal: AbortSignal,
): Promise<void> =>
  tryNeighbours(spec, facts, async (host, attempts) => {
    const node = nodes.get(host);
    if (!node) throw new Error(`there are facts of ${host}, which the fleet does not have`);
    const [ran] = await node.ask([run(patience, ['bash', '--norc', '-c', attemptsScript, 'attempts', ...attempts])], signal);
    return ran;
  });
