import type { Peer } from '../../component.ts';
import { caPathInPod, type Balancer, type Configuration } from '../../load-balancer/pod.ts';
import { haproxyConfiguration, haproxyServers } from '../../load-balancer/haproxy.ts';
import { keepalivedDirectory, keepalivedRun, type Settings } from './keepalived.ts';

/** HAProxy beside Keepalived: a pod of its own, so that Keepalived is not restarted when HAProxy is added or removed. */
export const balancer: Balancer = {
  // not `haproxy`: kubeadm's guides use haproxy.yaml for the user's own static pod
  name: 'keepalived-haproxy',
  directory: keepalivedDirectory,
  run: keepalivedRun,
};

/**
 * haproxy.cfg: spreads the connections to the VIP over all masters.
 * - It listens on the port of the API server, but only on the VIP. The API servers share their port (`--permit-port-sharing`), and Linux
 *   gives a connection to the listener with the more specific address. So the port, the kubeconfigs and the certificates are the same with
 *   and without HAProxy, and if it exits, the local API server serves the VIP again at once. No firewall rule is needed.
 * - `transparent`: the VIP is on one master only, but HAProxy listens on all of them.
 * - An unreachable master is detected after 2.5 s at most, then its connections are closed: clients would wait up to 45 s for an answer. Until
 *   then a new connection goes to another master after 0.5 s.
 * - If no master passes the check, the master's own API server gets the connections, as without HAProxy: on machines that are very busy all of them may
 *   be slow at once.
 * - Masters that have left the cluster are not HAProxy backends, though Keepalived still sends them adverts: their etcd may have
 *   other data.
 */
export const balancerConfiguration = (
  { address, port }: Settings,
  masters: readonly Peer[],
  { nodeAddress: ownAddress }: Peer,
): Configuration =>
  haproxyConfiguration(
    balancer,
    `frontend api
    bind ${address}:${port} transparent
    use_backend masters if { nbsrv(masters) gt 0 }
    default_backend own

backend masters
    balance leastconn
    option httpchk GET /readyz
    default-server check check-ssl verify required ca-file ${caPathInPod} inter 1s fastinter 500ms fall 2 rise 2 on-marked-down shutdown-sessions
${haproxyServers(
  masters.flatMap(({ nodeAddress, gone: isRemoved }) => (isRemoved ? [] : [nodeAddress])),
  port,
)}
backend own
${haproxyServers([ownAddress], port)}`,
  );
