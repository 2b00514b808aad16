import type { AddressEntry } from '../../../../shared/operations/move/address-list.ts';
import type { MovingHost } from '../../../../shared/operations/move/request.ts';
import { hasOneAddress } from '../../../../shared/operations/move/targets.ts';
import { problem, ProblemError, throwAll } from '../../../../shared/problems/problem.ts';
import type { ClusterSpec } from '../../../../shared/spec/cluster-spec.ts';
import { resolveNode } from '../../../../shared/spec/resolve.ts';
import { type ConnectOptions, createHostConnector, maxParallelHandshakes, withFleet } from '../../hosts/fleet.ts';
import { run } from '../../node/verbs.ts';
import { concurrently } from '../../util/concurrently.ts';
import { findKeyOwners } from './host-keys.ts';

export interface Search {
  readonly spec: ClusterSpec;
  readonly hosts: readonly MovingHost[];
  readonly connectOptions: ConnectOptions;
  /** Whether to ignore addresses at which nothing answers. */
  readonly skipUnreachable: boolean;
}

/**
 * Finds the node at each plain address of a list, and returns the list with its name there. Only listed addresses and the nodes'
 * own SSH addresses are contacted.
 * @throws {ProblemError} `move.unknown-host`, `ssh.*`
 */
export async function nameAddresses(
  entries: readonly AddressEntry[],
  search: Search,
  signal: AbortSignal,
): Promise<AddressEntry[]> {
  if (!entries.some(({ kind }) => kind === 'plain')) return [...entries];
  const holders = await readNodeAddresses(search, signal);
  const named = await concurrently(entries, maxParallelHandshakes(search.spec), async (entry): Promise<AddressEntry[]> => {
    if (entry.kind !== 'plain') return [entry];
    const name = holders.get(entry.to) ?? (await identifyByKey(entry.to, search, signal));
    return name === undefined ? [] : [{ ...entry, kind: 'named', name }];
  });
  return named.flat();
}

/** The addresses of the nodes that have a separate SSH address, each with its node's name. */
function readNodeAddresses({ spec, hosts, connectOptions }: Search, signal: AbortSignal): Promise<Map<string, string>> {
  const separate = new Set(hosts.filter((host) => !hasOneAddress(host)).map(({ name }) => name));
  return withFleet(
    { ...spec, nodes: spec.nodes.filter(({ name }) => separate.has(name)) },
    connectOptions,
    signal,
    async ({ nodes }) => {
      const found = await concurrently([...nodes.values()], 64, async (node) => {
        const [{ output }] = await node.request([run(15, ['ip', '-o', '-4', 'addr', 'show'])], signal);
        return [...output.matchAll(/ inet ([\d.]+)\//g)].map(([, address = '']) => [address, node.host] as const);
      });
      return new Map(found.flat());
    },
  );
}

/** Makes an SSH handshake, and ends it at the host key: no credential reaches a host that is not known. */
async function identifyByKey(address: string, search: Search, signal: AbortSignal): Promise<string | undefined> {
  const { spec, connectOptions, skipUnreachable } = search;
  const hosts = search.hosts.filter(hasOneAddress);
  // nodes may differ in their SSH port, their bastion and the type of their key
  const ways = new Map(
    spec.nodes.flatMap((row) => {
      const type = hosts.find(({ name }) => name === row.name)?.hostKeys[0]?.type;
      const key = JSON.stringify([row.port, resolveNode(spec, row).access.bastion, type]);
      return type === undefined ? [] : [[key, { row, type }] as const];
    }),
  );
  const failures: ProblemError[] = [];
  for (const { row, type } of ways.values()) {
    const { hostKeys: stored } = connectOptions;
    const isTarget = (id: string) => id === `[${address}]:${row.port}`;
    const { open, close } = createHostConnector(spec, {
      ...connectOptions,
      hostKeys: {
        ...stored,
        types: (id) => (isTarget(id) ? [type] : stored.types(id)),
        check: (id, ...key) => (isTarget(id) ? { changed: '' } : stored.check(id, ...key)),
      },
    });
    try {
      await open({ ...row, name: address, address }, signal);
    } catch (error) {
      if (!(error instanceof ProblemError)) throw error;
      const [{ code, params }] = error.problems;
      const [owner, other] = findKeyOwners(hosts, params['found']);
      if (other) throw new ProblemError(problem('move.unknown-host', { address, by: 'shared-key' }));
      if (owner) return owner.name;
      if (code !== 'ssh.host-key-changed') failures.push(error);
    } finally {
      await close();
    }
  }
  if (ways.size === 0 ? !skipUnreachable : failures.length < ways.size)
    throw new ProblemError(problem('move.unknown-host', { address, by: 'key' }));
  throwAll(failures.flatMap(({ problems }) => problems).filter(({ code }) => !skipUnreachable || code !== 'ssh.unreachable'));
  return undefined;
}
