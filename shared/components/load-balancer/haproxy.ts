import { layout } from '../../model/layout.ts';
import { hashRevision } from '../../model/text/revision.ts';
import { type Balancer, balancerPod, type BalancerPod, type Configuration } from './pod.ts';

// Sources: https://docs.haproxy.org/2.6/configuration.html, https://docs.haproxy.org/2.6/management.html

/** The files of a HAProxy on its host. */
export const haproxyFiles = ({ name, directory, run }: Balancer) => ({
  config: `${directory}/haproxy.cfg`,
  pod: `${layout.staticPods}/${name}.yaml`,
  /** The revision of the configuration that HAProxy is using. */
  revision: `${run}/haproxy-revision`,
  /** Where the health page is served. */
  socket: `${run}/haproxy.sock`,
  adminSocket: `${run}/haproxy-admin.sock`,
});

/**
 * haproxy.cfg with the caller's sections, which include `backend`. The health page is for checks on the same host: it
 * shows the revision of the configuration, and whether any server of that backend is up.
 */
export function haproxyConfiguration(balancer: Balancer, sections: string, backend = 'masters'): Configuration {
  const text = (revision: string) => `global
    log stdout format raw local0 notice
    stats socket ${haproxyFiles(balancer).adminSocket} mode 600 level admin expose-fd listeners
    fd-hard-limit 50000
    hard-stop-after 10m

defaults
    log global
    mode tcp
    timeout connect 500ms
    timeout check 2s
    timeout queue 1s
    timeout client 24h
    timeout server 24h
    retries 3
    option redispatch 1
    option clitcpka
    option srvtcpka

${sections}
frontend health
    mode http
    bind unix@${haproxyFiles(balancer).socket} mode 600
    http-request return status 200 content-type text/plain string "${revision} up" if { nbsrv(${backend}) gt 0 }
    http-request return status 200 content-type text/plain string "${revision} down"
`;
  const revision = hashRevision(text(''));
  return { text: text(revision), revision };
}

/** The servers of a backend, one for each address. */
export const haproxyServers = (addresses: readonly string[], port: number, options: readonly string[] = []): string =>
  [...new Set(addresses)].map((one) => `    server ${[one, `${one}:${port}`, ...options].join(' ')}\n`).join('');

/**
 * A shell script that succeeds if HAProxy reaches an API server, and records the revision that HAProxy runs with.
 * In the script, `balancer` is the health page ("REVISION up" or "REVISION down"), and `noted` the recorded revision.
 */
export function haproxyReadinessScript(balancer: Balancer): string {
  const { socket, revision } = haproxyFiles(balancer);
  return `balancer=$(curl --silent --max-time 2 --unix-socket ${socket} http://haproxy/)
[ -z "$balancer" ] || {
  read -r noted <${revision}
  [ "$noted" = "\${balancer% *}" ] || echo "\${balancer% *}" >${revision}
} 2>/dev/null
case $balancer in *' up') exit 0 ;; esac
exit 1`;
}

/** HAProxy with a master process, which reads the configuration again at SIGHUP. */
export const haproxyCommand = (balancer: Balancer): string[] => ['haproxy', '-W', '-db', '-f', haproxyFiles(balancer).config];

/** The manifest of a HAProxy as a static pod. */
export const haproxyPod = (balancer: Balancer, pod: BalancerPod): string => balancerPod(balancer, haproxyCommand(balancer), pod);
