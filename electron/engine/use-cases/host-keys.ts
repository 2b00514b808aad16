import { parseSpec } from '../../../shared/spec/parse.ts';
import { resolveNode } from '../../../shared/spec/resolve.ts';
import * as knownHosts from '../ssh/exchange-host-keys.ts';
import { forgetHostKey } from '../ssh/host-keys.ts';
import { readAdopted } from '../workspace/record.ts';
import { isAdopted, type Workspace } from '../workspace/workspace.ts';
import { withEndpointHosts } from '../../../shared/spec/endpoint-hosts.ts';

interface Endpoint {
  readonly address: string;
  readonly port: number | string;
}

const knownHostsName = ({ address, port }: Endpoint): string => `[${address}]:${port}`;

/** The trusted host keys. Hashed names are resolved if they belong to nodes or bastions of the spec. */
export async function listHostKeys(workspace: Workspace): ReturnType<typeof knownHosts.listHostKeys> {
  return knownHosts.listHostKeys(workspace.knownHosts, [...new Set((await listSshEndpoints(workspace)).map(knownHostsName))]);
}

/** Trusts the keys in an OpenSSH known_hosts file. A key that is known already is never replaced. */
export const importHostKeys = (workspace: Workspace, from: string): Promise<knownHosts.HostKeyImportResult> =>
  knownHosts.importHostKeys(workspace.knownHosts, from);

/** The trusted keys, as lines of an OpenSSH known_hosts file. */
export const hostKeyLines = (workspace: Workspace): Promise<readonly string[]> => knownHosts.exportHostKeys(workspace.knownHosts);

/** Adds the trusted keys to an OpenSSH known_hosts file, and returns how many were new. */
export const exportHostKeys = (workspace: Workspace, to: string): Promise<number> =>
  knownHosts.exportHostKeysTo(workspace.knownHosts, to);

/** Removes a host's key, so that the next connection is a first contact. Returns false if no key was known. */
export const removeHostKey = (workspace: Workspace, host: Endpoint): Promise<boolean> =>
  forgetHostKey(workspace.knownHosts, knownHostsName(host));

/** The SSH addresses of the spec's nodes, dedicated load balancers and bastions, or an adopted cluster's hosts. */
async function listSshEndpoints(workspace: Workspace): Promise<Endpoint[]> {
  if (isAdopted(workspace)) return (await readAdopted(workspace))?.hosts ?? [];
  const parsed = parseSpec(await workspace.readSpec().catch(() => ''), 'stored');
  if (!('spec' in parsed)) return [];
  const { spec } = parsed;
  const nodes = withEndpointHosts(spec).nodes.map((node) => resolveNode(spec, node));
  return [...nodes, ...nodes.flatMap(({ access: { bastion } }) => [bastion ?? [], bastion?.via ?? []].flat())];
}
