import type { ClusterSpec, NodeSpec } from '../../../shared/spec/cluster-spec.ts';
import { type Problem, ProblemError } from '../../../shared/problems/problem.ts';
import { resolveNode } from '../../../shared/spec/resolve.ts';
import { concurrently } from '../util/concurrently.ts';
import { type Node, openNode } from '../node/node.ts';
import { HostSpeed } from '../node/host-speed.ts';
import { Bastions } from '../ssh/bastion.ts';
import { CredentialGate } from '../ssh/credential-gate.ts';
import type { HostKeys } from '../ssh/host-keys.ts';
import { openLocal } from '../ssh/local.ts';
import type { Secrets } from '../ssh/secrets.ts';
import { type ReconnectingTransport, openReconnecting } from '../ssh/reconnecting.ts';
import { connect, type ConnectDeps } from '../ssh/ssh-connect.ts';
import type { Transport } from '../ssh/transport.ts';
import { type BootWaitOptions, waitForBoot } from './wait-for-boot.ts';

/** The credentials, prompts and settings for connecting to hosts. */
export interface ConnectOptions extends Pick<ConnectDeps, 'ask' | 'onFirstContact'> {
  readonly secrets: Secrets;
  readonly hostKeys: HostKeys;
  /** The node that Barque itself runs on, by its name in the spec; it is reached without SSH. */
  readonly local: string | undefined;
  /** The operator's multiplier for all timeouts on the hosts. */
  readonly timeoutFactor?: number | undefined;
  /** Simulated hosts that are reached in memory, by their names in the spec. Used if there are too many for SSH handshakes. */
  readonly simulatedTransport?: ((host: string) => Transport | undefined) | undefined;
}

/** Every connected host of a spec with the node helper ready, by its name in the spec. */
export interface Fleet {
  readonly nodes: ReadonlyMap<string, Node>;
  /** The connection errors of unreachable hosts, unless all hosts were required. */
  readonly unreachable: readonly Problem[];
  /** Reconnects a host whose connection broke. @throws {ProblemError} `ssh.*` and `root.*` */
  readonly reconnect: (host: string, signal: AbortSignal) => Promise<void>;
  readonly close: () => Promise<void>;
}

/**
 * The number of parallel SSH handshakes: each takes some 90 ms of CPU time on the operator's machine. If all hosts are behind
 * one sshd, that sshd drops connections once ten are unauthenticated (MaxStartups).
 */
export const maxParallelHandshakes = ({ access }: Pick<ClusterSpec, 'access'>): number =>
  access.bastion?.login === undefined ? 32 : 8;

/**
 * Connects to every host of the spec. All are tried; in mode `all`, one failure closes the other connections again.
 * @param mode `BootWaitOptions` is like `reachable`, but also waits for hosts that are booting
 * @throws {ProblemError} `ssh.*` and `root.*`, for every unreachable host
 */
export async function openFleet(
  spec: ClusterSpec,
  options: ConnectOptions,
  signal: AbortSignal,
  mode: 'all' | 'reachable' | BootWaitOptions = 'all',
): Promise<Fleet> {
  const nodes = new Map<string, Node>();
  const { open, reconnect, close } = createHostConnector(spec, options);
  const connectAll = async (specs: readonly NodeSpec[]): Promise<readonly Problem[]> => {
    try {
      await concurrently(specs, maxParallelHandshakes(spec), async (node) => void nodes.set(node.name, await open(node, signal)));
      return [];
    } catch (error) {
      if (mode === 'all' || !(error instanceof ProblemError)) throw error;
      return error.problems;
    }
  };
  try {
    const initialProblems = await connectAll(spec.nodes);
    const retry = (hosts: readonly string[]) => connectAll(spec.nodes.filter(({ name }) => hosts.includes(name)));
    if (typeof mode === 'object' && initialProblems.length > 0) await mode.beforeWaiting(nodes);
    const unreachable = typeof mode === 'object' ? await waitForBoot(initialProblems, retry, mode, signal) : initialProblems;
    return { nodes, unreachable, reconnect, close };
  } catch (error) {
    await close();
    throw error;
  }
}

/** Runs work on the reachable hosts of the spec, and then disconnects. @throws the errors of the work */
export async function withFleet<T>(
  spec: ClusterSpec,
  options: ConnectOptions,
  signal: AbortSignal,
  work: (fleet: Fleet) => Promise<T>,
): Promise<T> {
  const fleet = await openFleet(spec, options, signal, 'reachable');
  try {
    return await work(fleet);
  } finally {
    await fleet.close();
  }
}

/** Connects to single hosts, sharing bastion connections and the protection against account lockout. */
export function createHostConnector(spec: Pick<ClusterSpec, 'access' | 'storage' | 'nodes'>, options: ConnectOptions) {
  const bastions = new Bastions();
  const deps = { ...options, gate: new CredentialGate(), bastions };
  const opened = new Map<string, { readonly node: Node; readonly transport: Transport | ReconnectingTransport }>();
  return {
    /** @throws {ProblemError} `ssh.*` and `root.*` */
    open: async (nodeSpec: NodeSpec, signal: AbortSignal): Promise<Node> => {
      const { name, address, port, access, layout } = resolveNode(spec, nodeSpec);
      const localTransport = name === options.local ? openLocal(name, access.become, deps) : options.simulatedTransport?.(name);
      const transport =
        localTransport ?? (await openReconnecting((abort) => connect({ name, address, port, access }, deps, abort), signal));
      const node = openNode(transport, undefined, new HostSpeed(options.timeoutFactor), layout);
      const previous = opened.get(name);
      opened.set(name, { node, transport });
      previous?.node.close();
      await previous?.transport.close();
      return node;
    },
    /** Reconnects a host whose connection broke. @throws {ProblemError} `ssh.*` and `root.*` */
    reconnect: async (host: string, signal: AbortSignal): Promise<void> => {
      const transport = opened.get(host)?.transport;
      if (transport && 'reopen' in transport) await transport.reopen(signal);
    },
    close: async (): Promise<void> => {
      for (const { node } of opened.values()) node.close();
      await Promise.all([...opened.values()].map(({ transport }) => transport.close()));
      await bastions.close();
    },
  };
}
