import type { ClusterRecord } from '../../../shared/cluster/record.ts';
import type { MovedHost } from '../../../shared/health/nodes.ts';
import type { Problem } from '../../../shared/problems/problem.ts';
import { listHostKeys } from '../ssh/exchange-host-keys.ts';
import type { Workspace } from '../workspace/workspace.ts';

/**
 * Detects nodes whose IP address has changed: a rejected SSH connection presented a node's known host key at another address.
 * Barque has not logged in at that address.
 */
export async function findMovedHosts(
  { knownHosts }: Workspace,
  { spec }: ClusterRecord,
  failures: readonly Problem[],
): Promise<MovedHost[]> {
  const hostKeyFailures = failures.filter(({ code }) => code === 'ssh.host-key-changed' || code === 'ssh.host-key-refused');
  if (hostKeyFailures.length === 0) return [];
  const nodes = new Map(spec.nodes.map((node) => [`[${node.address}]:${node.port}`, node]));
  const knownKeys = await listHostKeys(knownHosts, [...nodes.keys()]);
  return hostKeyFailures.flatMap(({ host = '', params }) => {
    const found = params['found'] ?? params['fingerprint'];
    const [owner, other] = knownKeys.flatMap((key) => (key.fingerprint === found && nodes.get(key.host ?? '')) || []);
    // clones of one machine share their keys
    return owner && !other ? [{ host, node: owner.name, recorded: owner.address, address: String(params['address']) }] : [];
  });
}
