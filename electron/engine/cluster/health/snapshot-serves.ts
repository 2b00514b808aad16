import { lowPriorityPrefix } from '../../../../shared/operations/planner/snapshot/test-restore.ts';
import { unmet } from '../../../../shared/problems/unmet.ts';
import { etcdctl } from '../../../../shared/cluster/health/etcd.ts';
import type { HealthCheck } from '../../../../shared/plan/resources/health-check.ts';
import { startCommand, stopCommand } from '../../node/command-verbs.ts';
import type { Node } from '../../node/node.ts';
import { run } from '../../node/verbs.ts';
import {
  containerIdsQuery,
  containerRootfs,
  parseRunningContainers,
  containerStartsQuery,
} from '../../resources/running-containers.ts';
import type { HealthProbe } from './probe.ts';

const unit = 'etcd-aside'; // the systemd unit of the temporary member

/** Starts a temporary etcd member from the snapshot, checks that it serves this cluster's data, and stops it. */
export function snapshotRestorable(
  node: Node,
  { pod, options, pki, kubeSystem, seconds }: Extract<HealthCheck, { name: 'snapshot-restorable' }>,
): { probe: HealthProbe; cleanUp: (signal: AbortSignal) => Promise<void> } {
  const etcdctlGet = [node.layout.etcdctl, ...etcdctl(pki, 'https://127.0.0.1:22379'), 'get'];
  const readUid = run(10, [...etcdctlGet, '/registry/namespaces/kube-system', '--print-value-only']);
  let isFirstPoll = true;
  return {
    probe: async (signal) => {
      // a member left over from an interrupted backup would serve that backup's snapshot
      if (isFirstPoll) await node.request([stopCommand(unit)], signal);
      isFirstPoll = false;
      const binary = pod === undefined ? node.layout.etcd : await findEtcdBinary(node, pod, signal);
      if (binary === undefined) return [unmet('not-running', 'etcd')];
      const [, found] = await node.request(
        [startCommand(unit, 'backup', [...lowPriorityPrefix(seconds), binary, ...options]), readUid],
        signal,
      );
      if (found.status !== 0) return [unmet('etcd-silent')]; // the temporary member does not answer yet
      // `kubeSystem` is the uid of the kube-system namespace; `other-data`: the snapshot lacks that uid
      return found.output.includes(kubeSystem ?? 'kube-system') ? [] : [unmet('other-data')];
    },
    cleanUp: async (signal) => {
      await node.request([stopCommand(unit)], signal);
    },
  };
}

/** Finds the etcd binary in a stacked member's running container. It is statically linked, so it also runs on the host. */
async function findEtcdBinary(node: Node, pod: string, signal: AbortSignal): Promise<string | undefined> {
  const queries = [
    containerIdsQuery(node.layout, { namespace: 'kube-system', pod, container: 'etcd' }),
    containerStartsQuery(node.layout),
  ];
  const [ids, starts] = await node.request(
    queries.map(({ seconds, argv }) => run(seconds, argv)),
    signal,
  );
  const [member] = parseRunningContainers(ids, starts);
  return member && `${containerRootfs(node.layout, member)}/usr/local/bin/etcd`;
}
