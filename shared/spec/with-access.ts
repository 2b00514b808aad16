import { type ClusterSpec, localSettings, withoutLocalSettings } from './cluster-spec.ts';
import { endpointHostAddress, endpointHostsSetting, listedEndpointHosts } from './endpoint-hosts.ts';

/**
 * A spec that was applied, with how its hosts are reached today, and today's `localSettings`.
 * @param also names of rows to add that only today's spec has
 */
export function withAccessOf(applied: ClusterSpec, today: ClusterSpec, also: readonly string[] = []): ClusterSpec {
  const { access, nodes } = today;
  const own = applied.nodes.map((row) => {
    const now = nodes.find(({ name }) => name === row.name);
    const nodeAddress = row.nodeAddress ?? row.address;
    return now ? { ...row, nodeAddress, address: now.address, port: now.port, access: now.access } : row;
  });
  const more = nodes.filter(({ name }) => also.includes(name) && !own.some((row) => row.name === name));
  const hosts = listedEndpointHosts(applied).map(
    (row) => listedEndpointHosts(today).find((now) => endpointHostAddress(now) === endpointHostAddress(row)) ?? row,
  );
  return {
    ...withoutLocalSettings(applied),
    ...localSettings(today),
    ...endpointHostsSetting(hosts),
    access,
    nodes: [...own, ...more],
  };
}

/**
 * A spec that was read from a host, without anything that names one of the operator's secrets. Otherwise a host could have the operator's SSH key
 * sent to an address of its choice, as the registry's password.
 */
export function withoutLogins(held: ClusterSpec, own: ClusterSpec): ClusterSpec {
  const { registry } = held;
  const secret = (own.registry?.kind === 'external' ? own.registry.login?.secret : undefined) ?? 'registry.password';
  return {
    ...held,
    access: own.access,
    ...(registry?.kind === 'external' && registry.login && { registry: { ...registry, login: { ...registry.login, secret } } }),
    ...endpointHostsSetting(listedEndpointHosts(held).map((row) => ({ ...row, access: undefined }))),
    nodes: held.nodes.map((row) => ({ ...row, access: undefined })),
  };
}
