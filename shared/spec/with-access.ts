import { type ClusterSpec, localSettings, withoutLocalSettings } from './cluster-spec.ts';
import { endpointHostAddress, endpointHostsSetting, listedEndpointHosts } from './endpoint-hosts.ts';

/**
 * Returns an applied spec with the current spec's `localSettings`, and its SSH addresses and logins for nodes and endpoint hosts
 * (dedicated load balancers).
 * @param extraNodes the names of nodes to add that only the current spec has
 */
export function withCurrentAccess(applied: ClusterSpec, current: ClusterSpec, extraNodes: readonly string[] = []): ClusterSpec {
  const { access, nodes } = current;
  const appliedNodes = applied.nodes.map((row) => {
    const currentRow = nodes.find(({ name }) => name === row.name);
    const nodeAddress = row.nodeAddress ?? row.address;
    return currentRow
      ? { ...row, nodeAddress, address: currentRow.address, port: currentRow.port, access: currentRow.access }
      : row;
  });
  const addedNodes = nodes.filter(({ name }) => extraNodes.includes(name) && !appliedNodes.some((row) => row.name === name));
  const hosts = listedEndpointHosts(applied).map(
    (row) =>
      listedEndpointHosts(current).find((currentRow) => endpointHostAddress(currentRow) === endpointHostAddress(row)) ?? row,
  );
  return {
    ...withoutLocalSettings(applied),
    ...localSettings(current),
    ...endpointHostsSetting(hosts),
    access,
    nodes: [...appliedNodes, ...addedNodes],
  };
}

/**
 * Replaces or removes the secret references in a spec that was read from a host. Otherwise a compromised host could have the
 * user's SSH key sent to an address of its choice, as the registry's password.
 */
export function withoutLogins(hostSpec: ClusterSpec, localSpec: ClusterSpec): ClusterSpec {
  const { registry } = hostSpec;
  const secret = (localSpec.registry?.kind === 'external' ? localSpec.registry.login?.secret : undefined) ?? 'registry.password';
  return {
    ...hostSpec,
    access: localSpec.access,
    ...(registry?.kind === 'external' && registry.login && { registry: { ...registry, login: { ...registry.login, secret } } }),
    ...endpointHostsSetting(listedEndpointHosts(hostSpec).map((row) => ({ ...row, access: undefined }))),
    nodes: hostSpec.nodes.map((row) => ({ ...row, access: undefined })),
  };
}
