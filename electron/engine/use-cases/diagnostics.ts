import { setTimeout as sleep } from 'node:timers/promises';
import type { Failures, PodDetails } from '../../../shared/cluster/diagnostics/failures.ts';
import { type ContainerName, logLimits, type LogSource } from '../../../shared/cluster/diagnostics/log-source.ts';
import { listContainers } from '../../../shared/cluster/diagnostics/logs.ts';
import { failureQueries, parseFailures, parsePodDetails, podQueries } from '../../../shared/cluster/diagnostics/queries.ts';
import { adminKubectl } from '../../../shared/model/host-layout.ts';
import { type Problem, problem, ProblemError, throwAll } from '../../../shared/problems/problem.ts';
import type { ClusterSpec, NodeSpec } from '../../../shared/spec/cluster-spec.ts';
import { apiPort, masters, resolveNode } from '../../../shared/spec/resolve.ts';
import { printable } from '../../runtime/printable.ts';
import { listLogFiles, type LogLocation, openLog } from '../cluster/logs.ts';
import { withFleet } from '../hosts/fleet.ts';
import type { Node } from '../node/node.ts';
import { run } from '../node/verbs.ts';
import { createKeyLineMask, redactSecretLike } from '../reports/support/redact-patterns.ts';
import { extractEvidence } from '../ssh/evidence.ts';
import { type Mask, maskError } from '../workspace/journal/mask.ts';
import { readRecord } from '../workspace/record.ts';
import type { ClusterAccess } from './session.ts';

/** Access to a cluster for reading its objects and logs. */
export interface Diagnostics extends ClusterAccess {
  /** Removes control sequences, the vault's secrets, and whatever looks like a secret. */
  readonly sanitize: Mask;
  /** An open connection to a host that may be shared. */
  readonly connectionTo: (host: string) => Node | undefined;
}

/** @throws {ProblemError} `vault.locked`, because secrets that are not known cannot be masked */
export async function openDiagnostics(
  access: ClusterAccess,
  connectionTo: Diagnostics['connectionTo'] = () => undefined,
): Promise<Diagnostics> {
  const { vault } = access.workspace;
  access.addToMask(Object.values(await vault.getAll(await vault.names())));
  return { ...access, connectionTo, sanitize: (text) => redactSecretLike(access.maskSecrets(printable(text))) };
}

/** @throws {ProblemError} `leave.unknown`, as in a node removal */
export function requireNode({ nodes }: ClusterSpec, name: string): NodeSpec {
  const found = nodes.find((node) => node.name === name);
  if (found) return found;
  throw new ProblemError(problem('leave.unknown', { node: name, nodes: nodes.map((node) => node.name) }));
}

/** Connects to one host, and to no other. */
async function withOwnConnection<T>(
  { spec, connectOptions, sanitize }: Diagnostics,
  host: string,
  signal: AbortSignal,
  work: (node: Node) => Promise<T>,
): Promise<T> {
  return withFleet({ ...spec, nodes: [requireNode(spec, host)] }, connectOptions, signal, ({ nodes, unreachable }) => {
    throwAll(unreachable);
    const node = nodes.get(host);
    if (node === undefined) throw new Error(`${host} is neither connected nor unreachable`);
    return work(node);
  }).catch((error: unknown) => {
    throw maskError(error, sanitize);
  });
}

/** Prefers a shared connection, which saves a login. The work is repeated if that is closed meanwhile. */
async function withHost<T>(access: Diagnostics, host: string, signal: AbortSignal, work: (node: Node) => Promise<T>): Promise<T> {
  const shared = access.connectionTo(host);
  try {
    if (shared) return await work(shared);
  } catch (error) {
    if (signal.aborted || access.connectionTo(host) === shared) throw maskError(error, access.sanitize);
  }
  return withOwnConnection(access, host, signal, work);
}

/** Runs kubectl on one master after the other, against its own API server, until all queries have succeeded. */
async function queryApi(
  access: Diagnostics,
  queries: readonly (readonly string[])[],
  via: string | undefined,
  signal: AbortSignal,
): Promise<string[]> {
  const { spec, sanitize } = access;
  const [unreachable, evidence]: [Problem[], string[]] = [[], []];
  for (const { name, nodeAddress } of masters(spec).toSorted((a, b) => Number(b.name === via) - Number(a.name === via))) {
    const options = ['--request-timeout=20s', '--server', `https://${nodeAddress}:${apiPort(spec)}`];
    try {
      const outputs = await withHost(access, name, signal, async (node) => {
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

function locateLogs({ spec }: Diagnostics, host: string): LogLocation {
  const { layout, storage } = resolveNode(spec, requireNode(spec, host));
  return { layout, directory: storage.logs, isStacked: spec.etcd.topology === 'stacked' };
}

/** The containers that have a log on a node. @throws {ProblemError} `ssh.*`, `node.*`, `leave.unknown` */
export const listLoggedContainers = (access: Diagnostics, host: string, signal: AbortSignal): Promise<ContainerName[]> =>
  withHost(access, host, signal, async (node) => listContainers(await listLogFiles(node, locateLogs(access, host), signal)));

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
  const node = wanted.node ?? (await readRecord(access.workspace.dir))?.nodes.find((one) => one.hostname === hostname)?.name;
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
  const next = openLog(locateLogs(access, host), source, tail);
  let isFirst = true;
  // on another connection, the reader continues where it was
  await withHost(access, host, signal, async (node) => {
    for (;;) {
      const lines = await next(node, signal);
      if (isFirst || lines.length > 0) onLines(sanitize(lines));
      isFirst = false;
      if (!follow) return;
      await sleep(followIntervalMs, undefined, { signal });
    }
  });
}
