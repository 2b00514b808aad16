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

/** Starts a temporary member with the snapshot, tests that it serves the data of this cluster, and ends it. */
export function snapshotServes(
  node: Node,
  { pod, options, pki, kubeSystem, seconds }: Extract<HealthCheck, { name: 'snapshot-serves' }>,
): { look: HealthProbe; done: (signal: AbortSignal) => Promise<void> } {
  const question = [node.layout.etcdctl, ...etcdctl(pki, 'https://127.0.0.1:22379'), 'get'];
  const uid = run(10, [...question, '/registry/namespaces/kube-system', '--print-value-only']);
  let isFirst = true;
  return {
    look: async (signal) => {
      // a member that an interrupted backup has left would answer with its own snapshot
      if (isFirst) await node.ask([stop(unit)], signal);
      isFirst = false;
      const program = pod === undefined ? node.layout.etcd : await programOf(node, pod, signal);
      if (program === undefined) return [unmet('not-running', 'etcd')];
      const [, found] = await node.ask([start(unit, 'backup', [...quietly(seconds), program, ...options]), uid], signal);
      if (found.status !== 0) return [unmet('etcd-silent')];
      return found.output.includes(kubeSystem ?? 'kube-system') ? [] : [unmet('other-data')];
    },
    done: async (signal) => {
      await node.ask([stop(unit)], signal);
    },
  };
}

/** The path of etcd in the running container of a stacked member. It is linked statically, so it also runs on the host. */
async function programOf(node: Node, pod: string, signal: AbortSignal): Promise<string | undefined> {
  const questions = [idsQuery(node.layout, { namespace: 'kube-system', pod, container: 'etcd' }), startsQuery(node.layout)];
  const [ids, starts] = await node.ask(
    questions.map(({ seconds, argv }) => run(seconds, argv)),
    signal,
  );
  const [member] = runningOf(ids, starts);
  return member && `${rootOf(node.layout, member)}/usr/local/bin/etcd`;
}
