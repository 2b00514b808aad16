import type { HostFacts } from '../../../../shared/model/facts.ts';
import { type MissedConnection, missedConnection } from '../../../../shared/model/connectivity.ts';
import type { ClusterSpec } from '../../../../shared/spec/cluster-spec.ts';
import { assembleSurveyedSite } from '../../../../shared/cluster/site.ts';
import {
  type Attempt,
  planAttempts,
  formatFlow,
  isConsumedByListener,
  connectivityKey,
} from '../../../../shared/preflight/connectivity/attempts.ts';
import { concurrently } from '../../util/concurrently.ts';
import type { Fleet } from '../../hosts/fleet.ts';
import { type CommandResult, run } from '../../node/verbs.ts';
import { connectivityCheckScript } from './attempts-script.ts';

/** The timeout for all of a host's attempts together. */
const timeoutSeconds = 60;
const timeoutExitStatus = 124;

/** The stored outcomes of a connection that could not be tested. */
const untested = { timedOut: 'time', binaryMissing: 'program', consumedByListener: 'listens' } as const;

/** Formats one connection test as an argument of `connectivityCheckScript`. `subject` is the port, MTU or host name to test. */
const formatArgument = ({ kind, what: subject, to: target, ipv6 }: Attempt) => `${kind}:${subject}:${ipv6 ?? target.nodeAddress}`;

/** Runs `connectivityCheckScript` on a host with these arguments. */
export type AttemptRunner = (host: string, attempts: readonly string[]) => Promise<Pick<CommandResult, 'status' | 'output'>>;

/** Returns the attempts that did not succeed. An attempt counts as successful only if the script's progress output covers it. */
function parseFailures(sent: readonly Attempt[], { status, output }: Awaited<ReturnType<AttemptRunner>>): MissedConnection[] {
  const outcomes = new Map(output.split('\n').map((line) => [line.split(' ', 1)[0], line.split(' ', 3).slice(1)]));
  const done = Number(outcomes.get('done')?.[0]);
  return sent.flatMap((attempt, index): MissedConnection[] => {
    const [outcome, found] = outcomes.get(formatArgument(attempt)) ?? [];
    if (outcome === undefined && index < done) return [];
    const {
      name: to,
      address: sshAddress,
      facts: { cards: nics },
    } = attempt.to;
    // a name may resolve to another NIC of the same host
    const targetAddresses = [sshAddress, ...nics.flatMap(({ addresses }) => addresses.map(({ address }) => address))];
    if (found !== undefined && !found.startsWith('127.') && targetAddresses.includes(found)) return [];
    const route = { flow: formatFlow(attempt), to };
    const reported =
      outcome === undefined ? undefined : missedConnection.safeParse({ ...route, outcome, ...(found && { found }) }).data;
    return [reported ?? { ...route, outcome: status === timeoutExitStatus ? untested.timedOut : untested.binaryMissing }];
  });
}

/** Tests connectivity between new hosts and all others, and adds the results to their facts. Unreachable hosts are skipped. */
export async function testConnectivity(
  spec: ClusterSpec,
  facts: Map<string, HostFacts>,
  runAttempts: AttemptRunner,
): Promise<void> {
  if (facts.size < 2 || [...facts.values()].every(({ cluster }) => cluster !== undefined)) return;
  const { nodes } = assembleSurveyedSite({ ...spec, nodes: spec.nodes.filter(({ name }) => facts.has(name)) }, '', facts);
  const attemptsFrom = planAttempts({ spec, nodes });
  const listening = new Set<string>();
  const results = await concurrently(nodes, nodes.length, async (node) => {
    const all = attemptsFrom(node);
    const sent = all.filter((one) => !isConsumedByListener(one));
    const result = await runAttempts(node.name, sent.map(formatArgument));
    for (const [, kind = ''] of result.output.matchAll(/^listens (vrrp|ipip)$/gm))
      listening.add(`${kind.toUpperCase()} ${node.name}`);
    // the target would consume the test packet without replying, so it cannot be tested
    const unsent = all
      .filter(isConsumedByListener)
      .map((one): MissedConnection => ({ flow: formatFlow(one), to: one.to.name, outcome: untested.consumedByListener }));
    return { node, failures: [...parseFailures(sent, result), ...unsent] };
  });
  const markListening = (one: MissedConnection): MissedConnection =>
    listening.has(`${one.flow} ${one.to}`) ? { ...one, outcome: untested.consumedByListener } : one;
  for (const { node, failures } of results)
    facts.set(node.name, withConnectivityResults(node.facts, connectivityKey(spec, node), failures.map(markListening)));
}

const withConnectivityResults = (facts: HostFacts, testedSettingsKey: string, failures: MissedConnection[]): HostFacts => ({
  ...facts,
  neighbours: { as: testedSettingsKey, missed: failures },
});

/**
 * Runs the connectivity check on connected hosts: one round trip each, and none without a new host. Installs and changes nothing.
 */
export const testFleetConnectivity = (
  spec: ClusterSpec,
  { nodes }: Pick<Fleet, 'nodes'>,
  facts: Map<string, HostFacts>,
  signal: AbortSignal,
): Promise<void> =>
  testConnectivity(spec, facts, async (host, attempts) => {
    const node = nodes.get(host);
    if (!node) throw new Error(`cannot test connectivity from ${host}: the host is not connected`);
    const [result] = await node.request(
      [run(timeoutSeconds, ['bash', '--norc', '-c', connectivityCheckScript, 'attempts', ...attempts])],
      signal,
    );
    return result;
  });
