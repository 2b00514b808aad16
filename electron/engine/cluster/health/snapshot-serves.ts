import { quietly } from '../../../../shared/operations/planner/snapshot/test-restore.ts';
import { unmet } from '../../../../shared/problems/unmet.ts';
import { etcdctl } from '../../../../shared/cluster/health/etcd.ts';
import type { HealthCheck } from '../../../../shared/plan/resources/health-check.ts';
import { start, stop } from '../../node/command-verbs.ts';
import type { Node } from '../../node/node.ts';
import { run } from '../../node/verbs.ts';
import { idsQuery, rootOf, runningOf, startsQuery } from '../../resources/running-containers.ts';
import type { HealthProbe } from './probe.ts';

const unit = 'etcd-aside';

/** Starts a temporary etcd member from the snapshot, checks that it serves this cluster's data, and stops it. */
export function snapshotServes(
  node: Node,
  { pod, options, pki, kubeSystem, seconds }: Extract<HealthCheck, { name: 'snapshot-serves' }>,
): { look: HealthProbe; done: (signal: AbortSignal) => Promise<void> } {
  const etcdctlGet = [node.layout.etcdctl, ...etcdctl(pki, 'https://127.0.0.1:22379'), 'get'];
  const readUid = run(10, [...etcdctlGet, '/registry/namespaces/kube-system', '--print-value-only']);
  let isFirst = true;
  return {
    look: async (signal) => {
      // a member left over from an interrupted backup would serve that backup's snapshot
      if (isFirst) await node.ask([stop(unit)], signal);
      isFirst = false;
      const binary = pod === undefined ? node.layout.etcd : await findEtcdBinary(node, pod, signal);
      if (binary === undefined) return [unmet('not-running', 'etcd')];
      const [, found] = await node.ask([start(unit, 'backup', [...quietly(seconds), binary, ...options]), readUid], signal);
      if (found.status !== 0) return [unmet('etcd-silent')];
      return found.output.includes(kubeSystem ?? 'kube-system') ? [] : [unmet('other-data')];
    },
    done: async (signal) => {
      await node.ask([stop(unit)], signal);
    },
  };
}

/** Finds the etcd binary in a stacked member's running container. It is statically linked, so it also runs on the host. */
async function findEtcdBinary(node: Node, pod: string, signal: AbortSignal): Promise<string | undefined> {
  const queries = [idsQuery(node.layout, { namespace: 'kube-system', pod, container: 'etcd' }), startsQuery(node.layout)];
  const [ids, starts] = await node.ask(
    queries.map(({ seconds, argv }) => run(seconds, argv)),
    signal,
  );
  const [member] = runningOf(ids, starts);
  return member && `${rootOf(node.layout, member)}/usr/local/bin/etcd`;
}
