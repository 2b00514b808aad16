import {
  type NodeDetails,
  parseNodeDetails,
  nodeQueries,
  logLines,
  logQuery,
  type ServiceLog,
} from '../../../shared/cluster/node-details.ts';
import { identityOf } from '../../../shared/cluster/record.ts';
import { resolveNetwork } from '../../../shared/components/chosen.ts';
import { problem, ProblemError, throwAll } from '../../../shared/problems/problem.ts';
import { printable } from '../../runtime/printable.ts';
import { quickKubectl } from '../cluster/health/kubernetes.ts';
import { withFleet } from '../hosts/fleet.ts';
import { withVault } from '../hosts/connection-context.ts';
import { type CommandResult, run } from '../node/verbs.ts';
import { readRecord } from '../workspace/record.ts';
import { requireNode } from './diagnostics.ts';
import type { ClusterAccess } from './session.ts';
import type { HostLayout } from '../../../shared/model/host-layout.ts';

const timeoutSeconds = 15;
const maxLineLength = 2000;

/** Runs read-only commands on one host, and connects to no other. Secrets in the output are masked. */
function runOnHost(
  access: ClusterAccess,
  host: string,
  commands: (layout: HostLayout) => readonly (readonly string[])[],
  signal: AbortSignal,
): Promise<(CommandResult & { readonly program: string })[]> {
  const { workspace, spec, connectOptions, maskSecrets } = access;
  const nodes = [requireNode(spec, host)];
  return withVault(workspace, access, () =>
    withFleet({ ...spec, nodes }, connectOptions, signal, async (fleet) => {
      throwAll(fleet.unreachable);
      const node = fleet.nodes.get(host);
      const argvs = node ? commands(node.layout) : [];
      const results = await node?.request(
        argvs.map((argv) => run(timeoutSeconds, argv)),
        signal,
      );
      return (results ?? []).map(({ status, output, errors }, at) => ({
        program: argvs[at]?.[0] ?? '',
        status,
        output: maskSecrets(output),
        errors: maskSecrets(errors),
      }));
    }),
  );
}

const tailLines = (text: string): string[] =>
  printable(text)
    .split('\n')
    .filter((line) => line !== '')
    .slice(-logLines)
    .map((line) => line.slice(0, maxLineLength));

const commandError = (host: string, command: string, results: readonly CommandResult[]): ProblemError => {
  const { status = 0, errors = '' } = results.find((result) => result.status !== 0) ?? {};
  return new ProblemError(
    problem('node.verb-failed', { verb: 'run', target: command, status }, { host, evidence: tailLines(errors).slice(-10) }),
  );
};

/** Reads a node's details from the API server on `master`. @throws {ProblemError} `ssh.*`, `node.*`, `leave.unknown` */
export async function readNodeDetails(
  access: ClusterAccess,
  node: string,
  master: string,
  signal: AbortSignal,
): Promise<NodeDetails> {
  const hostname = identityOf(await readRecord(access.workspace.dir), node)?.hostname ?? node;
  const queries = nodeQueries(hostname, [...new Set(['kube-system', ...resolveNetwork(access.spec.network.plugin).namespaces])]);
  const results = await runOnHost(access, master, (layout) => queries.map((query) => quickKubectl(layout, ...query)), signal);
  const details = parseNodeDetails(results.map(({ output }) => output));
  if (details === undefined) throw commandError(master, 'kubectl get', results);
  return details;
}

/** The last lines of a service's log on a node. @throws {ProblemError} `ssh.*`, `node.*`, `leave.unknown` */
export async function readServiceLog(
  access: ClusterAccess,
  node: string,
  service: ServiceLog,
  signal: AbortSignal,
): Promise<string[]> {
  const isStacked = access.spec.etcd.topology === 'stacked';
  const results = await runOnHost(access, node, (layout) => [logQuery(layout, service, isStacked)], signal);
  const lines = tailLines(results[0]?.output ?? '');
  if (lines.length === 0 && results[0]?.status !== 0) throw commandError(node, results[0]?.program ?? '', results);
  return lines;
}
