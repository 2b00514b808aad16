import {
  type NodeDetails,
  nodeDetailsOf,
  nodeQueries,
  logLines,
  logQuery,
  type ServiceLog,
} from '../../../shared/cluster/node-details.ts';
import { identityOf } from '../../../shared/cluster/record.ts';
import { networkOf } from '../../../shared/components/chosen.ts';
import { problem, ProblemError, throwAll } from '../../../shared/problems/problem.ts';
import { printable } from '../../runtime/printable.ts';
import { kubectl } from '../cluster/health/kubernetes.ts';
import { withFleet } from '../hosts/fleet.ts';
import { withVault } from '../hosts/reach.ts';
import { type CommandResult, run } from '../node/verbs.ts';
import { readRecord } from '../workspace/record.ts';
import type { ClusterAccess } from './session.ts';

/** In seconds. */
const patience = 15;
const longestLine = 2000;

/** Runs read-only commands on one host, and connects to no other. Their output is masked. */
function askHost(
  access: ClusterAccess,
  host: string,
  commands: readonly (readonly string[])[],
  signal: AbortSignal,
): Promise<CommandResult[]> {
  const { workspace, spec, reach, hide } = access;
  const nodes = spec.nodes.filter(({ name }) => name === host);
  if (nodes.length === 0)
    throw new ProblemError(problem('leave.unknown', { node: host, nodes: spec.nodes.map(({ name }) => name) }));
  return withVault(workspace, access, () =>
    withFleet({ ...spec, nodes }, reach, signal, async (fleet) => {
      throwAll(fleet.unreachable);
      const answers = await fleet.nodes.get(host)?.ask(
        commands.map((argv) => run(patience, argv)),
        signal,
      );
      return (answers ?? []).map(({ status, output, errors }) => ({ status, output: hide(output), errors: hide(errors) }));
    }),
  );
}

const linesOf = (text: string): string[] =>
  printable(text)
    .split('\n')
    .filter((line) => line !== '')
    .slice(-logLines)
    .map((line) => line.slice(0, longestLine));

const failure = (host: string, command: string, answers: readonly CommandResult[]): ProblemError => {
  const { status = 0, errors = '' } = answers.find((answer) => answer.status !== 0) ?? {};
  return new ProblemError(
    problem('node.verb-failed', { verb: 'run', target: command, status }, { host, evidence: linesOf(errors).slice(-10) }),
  );
};

/** What the API server on the master `via` says of a node. @throws {ProblemError} `ssh.*`, `node.*`, `leave.unknown` */
export async function readNodeDetails(
  access: ClusterAccess,
  node: string,
  via: string,
  signal: AbortSignal,
): Promise<NodeDetails> {
  const hostname = identityOf(await readRecord(access.workspace.dir), node)?.hostname ?? node;
  const queries = nodeQueries(hostname, [...new Set(['kube-system', ...networkOf(access.spec.network.plugin).namespaces])]);
  const answers = await askHost(
    access,
    via,
    queries.map((query) => kubectl(...query)),
    signal,
  );
  const details = nodeDetailsOf(answers.map(({ output }) => output));
  if (details === undefined) throw failure(via, 'kubectl get', answers);
  return details;
}

/** The last lines of a service's log on a node. @throws {ProblemError} `ssh.*`, `node.*`, `leave.unknown` */
export async function readServiceLog(
  access: ClusterAccess,
  node: string,
  service: ServiceLog,
  signal: AbortSignal,
): Promise<string[]> {
  const query = logQuery(service, access.spec.etcd.topology === 'stacked');
  const answers = await askHost(access, node, [query], signal);
  const lines = linesOf(answers[0]?.output ?? '');
  if (lines.length === 0 && answers[0]?.status !== 0) throw failure(node, query[0] ?? '', answers);
  return lines;
}
