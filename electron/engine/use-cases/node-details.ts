import {
  type NodeDetails,
  parseNodeDetails,
  nodeQueries,
  logLines,
  logQuery,
  type ServiceLog,
} from '../../../shared/cluster/node-details.ts';
import { problem, ProblemError } from '../../../shared/problems/problem.ts';
import { quickKubectl } from '../cluster/health/kubernetes.ts';
import { type CommandResult, run } from '../node/verbs.ts';
import type { Diagnostics } from './diagnosed-hosts.ts';

const timeoutSeconds = 15;
const maxLineLength = 2000;

const tailLines = ({ sanitize }: Diagnostics, text: string): string[] =>
  sanitize(text)
    .split('\n')
    .filter((line) => line !== '')
    .slice(-logLines)
    .map((line) => line.slice(0, maxLineLength));

function commandError(access: Diagnostics, host: string, target: string, results: readonly CommandResult[]): ProblemError {
  const { status = 0, errors = '' } = results.find((result) => result.status !== 0) ?? {};
  const evidence = tailLines(access, errors).slice(-10);
  return new ProblemError(problem('node.verb-failed', { verb: 'run', target, status }, { host, evidence }));
}

/** Reads a node's details from the API server on `master`. @throws {ProblemError} `ssh.*`, `node.*`, `leave.unknown` */
export function readNodeDetails(access: Diagnostics, name: string, master: string, signal: AbortSignal): Promise<NodeDetails> {
  const queries = nodeQueries(access.hosts.find((host) => host.name === name)?.hostname ?? name, access.systemNamespaces);
  return access.withHost(master, signal, async ({ node }) => {
    const results = await node.request(
      queries.map((query) => run(timeoutSeconds, quickKubectl(node.layout, ...query))),
      signal,
    );
    const details = parseNodeDetails(results.map(({ output }) => access.maskSecrets(output)));
    if (details === undefined) throw commandError(access, master, 'kubectl get', results);
    return details;
  });
}

/** The last lines of a service's log on a node. @throws {ProblemError} `ssh.*`, `node.*`, `leave.unknown` */
export const readServiceLog = (access: Diagnostics, host: string, service: ServiceLog, signal: AbortSignal): Promise<string[]> =>
  access.withHost(host, signal, async ({ node, logs }) => {
    const query = logQuery(logs.layout, service, logs.isStacked);
    const [result] = await node.request([run(timeoutSeconds, query)], signal);
    const lines = tailLines(access, result.output);
    if (lines.length === 0 && result.status !== 0) throw commandError(access, host, query[0] ?? '', [result]);
    return lines;
  });
