import { apiPort } from '../../spec/resolve.ts';
import type { ClassicSite } from './site.ts';

/** Where HAProxy listens on each master; the API server has the usual port. */
export const balancedPort = 8443;

/** haproxy.cfg: spreads connections over the API servers. `kubectl logs -f` and watches are silent for long. */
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
