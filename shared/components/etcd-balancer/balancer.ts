import type { EtcdFiles } from '../../model/host-layout.ts';
import { layout } from '../../model/layout.ts';
import { type Balancer, balancerPod, type Configuration } from '../load-balancer/pod.ts';
import {
  haproxyCommand,
  haproxyConfiguration,
  haproxyFiles,
  haproxyReadinessScript,
  haproxyServers,
} from '../load-balancer/haproxy.ts';

// A master without a member has HAProxy where the member would listen, so its API server and etcdctl need no other settings.
// See docs/decisions/api-server-and-its-etcd.md.

export { repository as etcdBalancerImage } from '../load-balancer/repository.ts';

export const etcdBalancer: Balancer = {
  name: 'etcd-balancer',
  directory: `${layout.config}/etcd-balancer`,
  run: `${layout.run}/etcd-balancer`,
};

export const etcdBalancerFiles = haproxyFiles(etcdBalancer);

/** The client certificate and key that HAProxy has loaded. It wants them in one file; this one is in the pod's own memory. */
const loadedPair = '/dev/shm/client.pem';

/**
 * haproxy.cfg: passes connections to the members that are ready.
 * - A check verifies no certificate, because it sends no secret. Clients verify the member themselves.
 * - Three failed checks take about 4 s, which outlasts a leader election. The member's connections are then closed, because an
 *   API server would notice only after 40 s.
 * - While no member is ready, any that accepts a connection gets it, so that clients see etcd's own errors. These connections
 *   end when a member is ready again. The backend `ready` lacks them, so that the pod is not ready meanwhile.
 */
export function etcdBalancerConfiguration(members: readonly string[]): Configuration {
  const checked = [`check check-ssl verify none crt ${loadedPair} inter 500ms fastinter 250ms fall 3 rise 1`];
  const closing = ['on-marked-down shutdown-sessions', 'on-marked-up shutdown-backup-sessions'];
  const servers = (line: (address: string) => string): string => members.map((one) => `    server ${line(one)}\n`).join('');
  const sections = `frontend etcd
    bind 127.0.0.1:2379
    default_backend members

backend members
    balance leastconn
    option allbackups
    option httpchk GET /readyz
    timeout check 1s
${haproxyServers(members, 2379, [...checked, ...closing])}${servers((one) => `any-${one} ${one}:2379 backup`)}
backend ready
${servers((one) => `${one} ${one}:2379 track members/${one}`)}`;
  return haproxyConfiguration(etcdBalancer, sections, 'ready');
}

/**
 * Gives the running HAProxy the master's client certificate once that has changed, whoever has renewed it. A reload would leave
 * the open connections with a process that no longer checks the members. HAProxy refuses a certificate with another's key, so
 * a half-written pair waits for the next probe.
 */
const followRenewal = (readPair: string): string => `pair=$(${readPair})
send() { printf '%s\\n\\n' "$1" | curl --silent --max-time 1 --unix-socket ${etcdBalancerFiles.adminSocket} telnet://haproxy; }
[ "$pair" = "$(cat ${loadedPair})" ] || {
  send "set ssl cert ${loadedPair} <<
$pair"
  case $(send 'commit ssl cert ${loadedPair}') in *Success*) echo "$pair" >${loadedPair} ;; esac
} >/dev/null`;

export function etcdBalancerPod(image: string, { directory, client }: Pick<EtcdFiles, 'directory' | 'client'>): string {
  // without empty lines: one would end the command that sends the pair
  const readPair = `grep -h . ${client.certificate} ${client.key}`;
  const start = `umask 077 && ${readPair} >${loadedPair} && exec ${haproxyCommand(etcdBalancer).join(' ')}`;
  return balancerPod(etcdBalancer, ['sh', '-c', start], {
    image,
    tier: 'control-plane',
    requests: { cpu: '25m', memory: '32Mi' },
    certificates: directory,
    ready: `${followRenewal(readPair)}\n${haproxyReadinessScript(etcdBalancer)}`,
  });
}
