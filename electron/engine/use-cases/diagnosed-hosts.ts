// How diagnostics reach the hosts of a cluster: by its spec, or by the record of an adopted one.
import { type Problem, problem, ProblemError, throwAll } from '../../../shared/problems/problem.ts';
import type { ClusterSpec, NodeSpec } from '../../../shared/spec/cluster-spec.ts';
import { resolveNetwork } from '../../../shared/components/chosen.ts';
import { apiPort, resolveNode } from '../../../shared/spec/resolve.ts';
import { printable } from '../../runtime/printable.ts';
import type { LogLocation } from '../cluster/logs.ts';
import type { ConnectionContext } from '../hosts/connection-context.ts';
import { withFleet } from '../hosts/fleet.ts';
import type { Node } from '../node/node.ts';
import { redactSecretLike } from '../reports/support/redact-patterns.ts';
import { type Mask, maskError } from '../workspace/journal/mask.ts';
import { readRecord } from '../workspace/record.ts';
import type { Workspace } from '../workspace/workspace.ts';
import { wantsMember } from '../../../shared/spec/roles.ts';

export interface DiagnosedHost {
  readonly node: Node;
  /** The URL of its own API server, if it is a master. */
  readonly server: string;
  readonly logs: LogLocation;
}

type WithHost = <T>(host: string, signal: AbortSignal, work: (host: DiagnosedHost) => Promise<T>) => Promise<T>;

/** Access to a cluster for reading its objects and logs. */
export interface Diagnostics {
  /** `hostname` is a host's name in Kubernetes. */
  readonly hosts: readonly {
    readonly name: string;
    readonly hostname: string | undefined;
    readonly isMaster: boolean;
    readonly hasMember: boolean;
  }[];
  /** The namespaces of the system's pods. */
  readonly systemNamespaces: readonly string[];
  /** Runs work on one host, and connects to no other. @throws {ProblemError} `ssh.*`, `node.*`, `leave.unknown` */
  readonly withHost: WithHost;
  /** Removes the vault's secrets, and leaves JSON valid. */
  readonly maskSecrets: Mask;
  /** Removes control sequences, the vault's secrets, and whatever looks like a secret. */
  readonly sanitize: Mask;
}

/** The hosts of one kind of cluster. */
interface Hosts extends Pick<Diagnostics, 'hosts' | 'systemNamespaces'> {
  readonly connect: <T>(host: string, signal: AbortSignal, work: (node: Node) => Promise<T>) => Promise<T>;
  readonly locate: (host: string, node: Node, signal: AbortSignal) => Promise<DiagnosedHost>;
}

type Access = ConnectionContext & { readonly workspace: Workspace; readonly spec?: ClusterSpec };

/** The problem of a node removal, whose code is released. */
const unknownNode = (node: string, known: readonly { readonly name: string }[]): Problem =>
  problem('leave.unknown', { node, nodes: known.map(({ name }) => name) });

/** @throws {ProblemError} `leave.unknown` */
export function requireNode({ nodes }: ClusterSpec, name: string): NodeSpec {
  const found = nodes.find((node) => node.name === name);
  if (found) return found;
  throw new ProblemError(unknownNode(name, nodes));
}

async function hostsOfSpec({ workspace, connectOptions }: Access, spec: ClusterSpec): Promise<Hosts> {
  // logs are needed most when something is damaged
  const record = await readRecord(workspace.dir).catch(() => undefined);
  const identities = new Map(record?.nodes.map((identity) => [identity.name, identity]));
  return {
    hosts: spec.nodes.map(({ name, roles }) => ({
      name,
      hostname: identities.get(name)?.hostname,
      isMaster: roles.includes('master'),
      hasMember: identities.get(name)?.etcd ?? wantsMember(spec, { roles }),
    })),
    systemNamespaces: [...new Set(['kube-system', ...resolveNetwork(spec.network.plugin).namespaces])],
    connect: (host, signal, work) =>
      withFleet({ ...spec, nodes: [requireNode(spec, host)] }, connectOptions, signal, ({ nodes, unreachable }) => {
        throwAll(unreachable);
        const node = nodes.get(host);
        if (node === undefined) throw new Error(`${host} is neither connected nor unreachable`);
        return work(node);
      }),
    locate: (host, node) => {
      const { layout, storage, nodeAddress } = resolveNode(spec, requireNode(spec, host));
      const logs = { layout, directory: storage.logs, isStacked: spec.etcd.topology === 'stacked' };
      return Promise.resolve({ node, server: `https://${nodeAddress}:${apiPort(spec)}`, logs });
    },
  };
}

async function adoptedHosts({ workspace, connectOptions }: Access): Promise<Hosts> {
  const [{ connectAdopted }, { requireRecord }, { inspectSetup, ownServerUrl }] = await Promise.all([
    import('../adopt/discover.ts'),
    import('../adopt/examine.ts'),
    import('../adopt/inspect-host.ts'),
  ]);
  const record = await requireRecord(workspace);
  return {
    hosts: record.hosts.map(({ name, roles }) => ({
      name,
      hostname: name,
      isMaster: roles.includes('master'),
      hasMember: roles.includes('etcd'),
    })),
    systemNamespaces: ['kube-system'],
    connect: async (host, signal, work) => {
      const entry = record.hosts.find(({ name }) => name === host);
      if (entry === undefined) throw new ProblemError(unknownNode(host, record.hosts));
      const connection = connectAdopted(record, connectOptions);
      try {
        return await work(await connection.open(entry, signal));
      } finally {
        await connection.fleet.close();
      }
    },
    locate: async (_, node, signal) => {
      const setup = await inspectSetup(node, signal);
      const { runtime, etcd, kubelet } = setup;
      const layout = { ...setup.layout, containerdUnit: runtime.unit };
      const configured = kubelet?.['podLogsDir'];
      const directory = typeof configured === 'string' && /^\/[\w./-]+$/.test(configured) ? configured : '/var/log/pods';
      const logs = { layout, directory, isStacked: etcd?.unit === undefined, isDocker: runtime.name === 'docker' };
      return { node: { ...node, layout }, server: ownServerUrl(setup), logs };
    },
  };
}

/**
 * @param connectionTo an open connection to a host that may be shared
 * @throws {ProblemError} `vault.locked`, because secrets that are not known cannot be masked
 */
export async function openDiagnostics(
  access: Access,
  connectionTo: (host: string) => Node | undefined = () => undefined,
): Promise<Diagnostics> {
  const { vault } = access.workspace;
  access.addToMask(Object.values(await vault.getAll(await vault.names())));
  const sanitize: Mask = (text) => redactSecretLike(access.maskSecrets(printable(text)));
  const { connect, locate, ...cluster } = await (access.spec ? hostsOfSpec(access, access.spec) : adoptedHosts(access));
  // a shared connection saves a login; the work is repeated if that is closed meanwhile
  const withHost: WithHost = async (host, signal, work) => {
    const workOn = async (node: Node) => work(await locate(host, node, signal));
    const shared = connectionTo(host);
    try {
      if (shared) return await workOn(shared);
    } catch (error) {
      if (signal.aborted || connectionTo(host) === shared) throw maskError(error, sanitize);
    }
    try {
      return await connect(host, signal, workOn);
    } catch (error) {
      throw maskError(error, sanitize);
    }
  };
  return { ...cluster, withHost, maskSecrets: access.maskSecrets, sanitize };
}

/** Does some work on the first master on which it succeeds. @throws {ProblemError} why it failed on each */
export async function withAnyMaster<T>(
  { hosts, withHost }: Pick<Diagnostics, 'hosts' | 'withHost'>,
  signal: AbortSignal,
  work: (host: DiagnosedHost) => Promise<T>,
): Promise<T> {
  const failures: Problem[] = [];
  for (const { name } of hosts.filter(({ isMaster }) => isMaster)) {
    try {
      return await withHost(name, signal, work);
    } catch (error) {
      if (!(error instanceof ProblemError)) throw error;
      failures.push(...error.problems);
    }
  }
  const [first = problem('diagnostics.no-api', {}), ...others] = failures;
  throw new ProblemError(first, ...others);
}
