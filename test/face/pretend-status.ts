import type { ClusterStatus } from '../../shared/cluster/status.ts';
import type { NodeDraft } from '../../shared/spec/draft/draft.ts';
import { timeOf } from '../../shared/operations/backup/backup.ts';
import { problem } from '../../shared/problems/problem.ts';

/** The status of a cluster with these nodes, of which the last master is not reached. */
export function lookAtCluster(nodes: readonly NodeDraft[]): ClusterStatus {
  const masters = nodes.filter(({ roles }) => roles !== 'worker').map(({ name }) => name);
  const away = masters.at(-1) ?? '';
  return {
    at: Date.now(),
    state: { kind: 'degraded', away: [{ host: away, how: 'unreached' }] },
    hosts: nodes.map(({ name, address }) => {
      const reached = name !== away;
      return { name, address, reached, belongs: reached ? 'here' : 'unknown' };
    }),
    nodes: nodes.map(({ name, address }) => ({ name, uid: name, ready: name !== away, address, version: 'v1.34.4' })),
    etcd: masters.map((host, index) =>
      host === away
        ? { host, state: 'unknown' }
        : { host, state: 'healthy', leads: index === 0, version: '3.6.5', revision: '118204', dbSize: 20_480_000 },
    ),
    apiServers: masters.map((host) => ({ host, state: host === away ? 'unknown' : 'answers' })),
    vip: { address: '10.0.0.5', holders: masters.slice(0, 1) },
    problems: [problem('ssh.connection-lost', { address: '10.0.0.13', reason: 'closed' }, { host: away })],
    skipped: [],
    backups: ['20261122-093005', '20261121-093005'].map((name) => ({ name, at: timeOf(name), former: false })),
    etcdDisks: masters.filter((host) => host !== away).map((host, index) => ({ host, free: 61e9 - index * 12e9, size: 80e9 })),
    expires: {
      certificate: 'pki.apiserver.m2.crt',
      host: 'm2',
      from: '2026-11-21T00:00:00.000Z',
      until: '2027-11-22T00:00:00.000Z',
    },
  };
}
