import { resolveEndpoint } from '../components/chosen.ts';
import type { ClusterSpec } from '../spec/cluster-spec.ts';
import type { Peer } from '../spec/resolve.ts';

/** The templates from which cloud-init regenerates /etc/hosts at every boot, if `manage_etc_hosts` is set. */
export const hostsTemplates = ['debian', 'redhat', 'suse'].map((family) => `/etc/cloud/templates/hosts.${family}.tmpl`);

/**
 * The lines for /etc/hosts: every node with its node IP, and the API endpoint if it has a host name. localhost is included
 * because some hosts lack that line; the lookup then goes to a nameserver that cannot resolve it, and health checks fail.
 */
export function hostLines(
  { endpoint }: Pick<ClusterSpec, 'endpoint'>,
  nodes: readonly (Peer & { readonly master: boolean })[],
): readonly string[] {
  return [
    '127.0.0.1 localhost',
    ...nodes.map((node) => `${node.nodeAddress} ${node.hostname}`),
    ...(resolveEndpoint(endpoint).hosts?.(nodes.filter(({ master }) => master)) ?? []),
  ];
}
