import type { HealthCheck } from '../../../../shared/plan/resources/health-check.ts';
import { etcdHashQuery, hashUnmet } from '../../../../shared/cluster/health/etcd-hash.ts';
import type { Node } from '../../node/node.ts';
import { run } from '../../node/verbs.ts';
import type { HealthProbe } from './probe.ts';

/** Tests that every member of etcd has the same data. */
export const etcdAgrees =
  (node: Node, { pki }: Extract<HealthCheck, { name: 'etcd-agrees' }>): HealthProbe =>
  async (signal) => {
    const [answer] = await node.ask([run(30, [node.layout.etcdctl, ...etcdHashQuery(pki)])], signal);
    return hashUnmet(answer.output);
  };
