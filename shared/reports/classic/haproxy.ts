import { apiPort } from '../../spec/resolve.ts';
import type { ClassicSite } from './site.ts';

/** The port on which HAProxy listens on each master; the API server has the default port. */
export const balancedPort = 8443;

/**
 * The haproxy.cfg of the manual Kubernetes 1.10 ("classic") procedure: balances connections across the API servers. The timeouts
 * are long because watches and `kubectl logs -f` can be idle.
 */
export const haproxyCfg = ({ spec, masters }: ClassicSite): string => `defaults
    mode tcp
    timeout connect 5s
    timeout client 1h
    timeout server 1h

frontend api
    bind *:${balancedPort}
    default_backend masters

backend masters
    balance leastconn
${masters.map(({ hostname, nodeAddress }) => `    server ${hostname} ${nodeAddress}:${apiPort(spec)} check\n`).join('')}`;
