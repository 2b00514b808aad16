import { setTimeout as sleep } from 'node:timers/promises';
import type { Failures, PodDetails } from '../../../shared/cluster/diagnostics/failures.ts';
import { type ContainerName, logLimits, type LogSource } from '../../../shared/cluster/diagnostics/log-source.ts';
import { listContainers } from '../../../shared/cluster/diagnostics/logs.ts';
import { failureQueries, parseFailures, parsePodDetails, podQueries } from '../../../shared/cluster/diagnostics/queries.ts';
import { adminKubectl } from '../../../shared/model/host-layout.ts';
import { type Problem, problem, ProblemError } from '../../../shared/problems/problem.ts';
import { listLogFiles, type LogReader, openLog } from '../cluster/logs.ts';
import { run } from '../node/verbs.ts';
import { createKeyLineMask } from '../reports/support/redact-patterns.ts';
import { extractEvidence } from '../ssh/evidence.ts';
import type { Diagnostics } from './diagnosed-hosts.ts';

/** Runs kubectl on one master after the other, against its own API server, until all queries have succeeded. */
async function queryApi(
  access: Diagnostics,
  queries: readonly (readonly string[])[],
  via: string | undefined,
  signal: AbortSignal,
): Promise<string[]> {
  const { hosts, sanitize, withHost } = access;
  const masters = hosts.filter(({ isMaster }) => isMaster);
  const [unreachable, evidence]: [Problem[], string[]] = [[], []];
  for (const { name } of masters.toSorted((a, b) => Number(b.name === via) - Number(a.name === via))) {
    try {
      const outputs = await withHost(name, signal, async ({ node, server }) => {
        const options = ['--request-timeout=20s', '--server', server];
        const answers: string[] = [];
        for (const query of queries) {
          const [{ status, output, errors }] = await node.request(
            [run(30, adminKubectl(node.layout, ...options, ...query))],
            signal,
          );
          if (status === 0) answers.push(output);
          else return void evidence.push(`${name}: ${extractEvidence(sanitize(errors), 1)[0] ?? `exit status ${status}`}`);
        }
        return answers;
      });
      if (outputs) return outputs;
    } catch (error) {
      if (!(error instanceof ProblemError)) throw error;
      unreachable.push(...error.problems);
    }
  }
  throw new ProblemError(problem('diagnostics.no-api', {}, { evidence }), ...unreachable);
}

/** What is failing in the cluster. @param via the master to ask first @throws {ProblemError} `diagnostics.no-api` */
export const readFailures = async (access: Diagnostics, via: string | undefined, signal: AbortSignal): Promise<Failures> =>
  parseFailures(await queryApi(access, failureQueries, via, signal), Date.now(), access.sanitize);

type PodName = Pick<ContainerName, 'namespace' | 'pod'>;

/** @throws {ProblemError} `diagnostics.no-api`, `diagnostics.no-pod` */
export async function readPod(
  access: Diagnostics,
  { namespace, pod }: PodName,
  via: string | undefined,
  signal: AbortSignal,
): Promise<PodDetails> {
  const details = parsePodDetails(await queryApi(access, podQueries(namespace, pod), via, signal), Date.now(), access.sanitize);
  if (details === undefined) throw new ProblemError(problem('diagnostics.no-pod', { pod: `${namespace}/${pod}` }));
  return details;
}

/** The containers that have a log on a node. @throws {ProblemError} `ssh.*`, `node.*`, `leave.unknown` */
export const listLoggedContainers = (access: Diagnostics, host: string, signal: AbortSignal): Promise<ContainerName[]> =>
  access.withHost(host, signal, async ({ node, logs }) => listContainers(await listLogFiles(node, logs, signal)));

/**
 * Completes the name of a pod's log. The API server is asked only if the node is not given.
 * @throws {ProblemError} `diagnostics.*`, `logs.not-found`, `logs.several-containers`
 */
export async function locatePodLog(
  access: Diagnostics,
  wanted: PodName & { readonly node: string | undefined; readonly container: string | undefined },
  signal: AbortSignal,
): Promise<{ readonly node: string; readonly name: ContainerName }> {
  const { namespace, pod, container } = wanted;
  const notFound = new ProblemError(problem('logs.not-found', { log: `${namespace}/${pod}` }));
  const hostname = wanted.node === undefined ? (await readPod(access, wanted, undefined, signal)).node : undefined;
  const node = wanted.node ?? access.hosts.find((one) => hostname !== undefined && one.hostname === hostname)?.name;
  if (node === undefined) throw notFound;
  if (container !== undefined) return { node, name: { namespace, pod, container } };
  const found = (await listLoggedContainers(access, node, signal)).filter(
    (one) => one.namespace === namespace && one.pod === pod,
  );
  const [name] = found;
  if (name === undefined) throw notFound;
  if (found.length === 1) return { node, name };
  const containers = found.map((one) => one.container);
  throw new ProblemError(problem('logs.several-containers', { pod: `${namespace}/${pod}`, containers }));
}

export interface LogRequest {
  readonly node: string;
  readonly source: LogSource;
  /** How many of the last lines to begin with. */
  readonly tail: number;
  readonly follow: boolean;
}

const followIntervalMs = 2000;

/**
 * Passes the last lines of a log to `onLines`, even if there are none. With `follow`, new lines follow until the signal is aborted.
 * @throws {ProblemError} `logs.*`, `ssh.*`, `node.*`, `leave.unknown`
 */
export async function readLog(
  access: Diagnostics,
  { node: host, source, tail, follow }: LogRequest,
  onLines: (lines: string[]) => void,
  signal: AbortSignal,
): Promise<void> {
  const maskKeyLines = createKeyLineMask();
  // masked before it is cut, so that no part of a secret remains
  const sanitize = (lines: readonly string[]): string[] =>
    lines
      .slice(-logLimits.lines)
      .map((line) => access.sanitize(maskKeyLines(line)).replaceAll('\n', ' ').slice(0, logLimits.lineLength));
  let next: LogReader | undefined;
  let isFirst = true;
  // on another connection, the reader continues where it was
  await access.withHost(host, signal, async ({ node, logs }) => {
    next ??= openLog(logs, source, tail);
    for (;;) {
      const lines = await next(node, signal);
      if (isFirst || lines.length > 0) onLines(sanitize(lines));
      isFirst = false;
      if (!follow) return;
      await sleep(followIntervalMs, undefined, { signal });
    }
  });
}
