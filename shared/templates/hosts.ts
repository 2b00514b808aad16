import { resolveEndpoint } from '../components/chosen.ts';
import type { ClusterSpec } from '../spec/cluster-spec.ts';
import type { Peer } from '../spec/resolve.ts';

/** The templates from which cloud-init regenerates /etc/hosts at every boot, if `manage_etc_hosts` is set. */
export const hostsTemplates = ['debian', 'redhat', 'suse'].map((family) => `/etc/cloud/templates/hosts.${family}.tmpl`);

/**
 * The lines for /etc/hosts: every node by its cluster address, and the endpoint where the nodes know it by a name. Some hosts have no line for
 * localhost; then a lookup goes to a nameserver that does not know it either, and health checks fail.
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
