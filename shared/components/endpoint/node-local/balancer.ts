import { layout } from '../../../model/layout.ts';
import type { Peer } from '../../component.ts';
import type { Balancer, Configuration } from '../../load-balancer/pod.ts';
import { haproxyConfiguration, haproxyReadinessScript, haproxyServers } from '../../load-balancer/haproxy.ts';

/** HAProxy on a worker. */
export const balancer: Balancer = {
  name: 'node-local-balancer',
  directory: `${layout.config}/balancer`,
  run: `${layout.run}/balancer`,
};

/** HAProxy's readiness probe. The probe also records which revision of the configuration is loaded. */
export const readinessScript = haproxyReadinessScript(balancer);

/**
 * haproxy.cfg: spreads a worker's connections over all masters.
 * - It listens on loopback only.
 * - Every worker polls every master's /readyz, so the interval is 3 s: with 500 workers a master gets 170 requests a second.
 *   A failed connection counts as a failed check and cuts the interval to 1 s. A new connection tries another master after 0.5 s.
 * - `tcp-ut`: a connection ends when an unreachable master has not acknowledged its data for 1.5 s, without waiting for the checks.
 *   HAProxy 2.6 ignores it in `default-server`. It also ends an upload that stalls, such as `kubectl cp`, so the HAProxy behind
 *   a VIP does not set it.
 * - The checks trust any certificate: the balancer passes on encrypted connections, and the clients verify the certificates.
 */
export const balancerConfiguration = (port: number, masters: readonly Peer[]): Configuration =>
  haproxyConfiguration(
    balancer,
    `frontend api
    bind 127.0.0.1:${port}
    default_backend masters

backend masters
    balance leastconn
    option httpchk GET /readyz
    default-server check check-ssl verify none inter 3s fastinter 1s fall 2 rise 2 observe layer4 on-error fastinter on-marked-down shutdown-sessions
${haproxyServers(
  masters.flatMap(({ nodeAddress, gone: isRemoved }) => (isRemoved ? [] : [nodeAddress])),
  port,
  ['tcp-ut 1500ms'],
)}`,
  );
