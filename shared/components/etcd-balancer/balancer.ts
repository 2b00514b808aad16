import { layout } from '../../model/layout.ts';
import type { Balancer, Configuration } from '../load-balancer/pod.ts';
import {
  haproxyConfiguration,
  haproxyFiles,
  haproxyPod,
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

/** Where a member serves /readyz without TLS. A check with a client certificate would need a reload at every renewal. */
export const etcdHealthPort = 2381;

/**
 * haproxy.cfg: passes connections to the members that are ready.
 * - Three failed checks take about 4 s, which outlasts a leader election. The member's connections are then closed, because an
 *   API server would notice only after 40 s.
 * - While no member is ready, any that accepts a connection gets it, so that clients see etcd's own errors. These connections
 *   end when a member is ready again.
 */
export function etcdBalancerConfiguration(members: readonly string[]): Configuration {
  const checked = [`check port ${etcdHealthPort} inter 500ms fastinter 250ms fall 3 rise 1`];
  const closing = ['on-marked-down shutdown-sessions', 'on-marked-up shutdown-backup-sessions'];
  const unchecked = members.map((address) => `    server any-${address} ${address}:2379 backup\n`).join('');
  const sections = `frontend etcd
    bind 127.0.0.1:2379
    default_backend members

backend members
    balance leastconn
    option allbackups
    option httpchk GET /readyz
    timeout check 1s
${haproxyServers(members, 2379, [...checked, ...closing])}${unchecked}`;
  return haproxyConfiguration(etcdBalancer, sections, 'members');
}

export const etcdBalancerPod = (image: string): string =>
  haproxyPod(etcdBalancer, {
    image,
    tier: 'control-plane',
    requests: { cpu: '25m', memory: '32Mi' },
    ready: haproxyReadinessScript(etcdBalancer),
  });
