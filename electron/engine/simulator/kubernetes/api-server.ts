import { layout } from '../../../../shared/model/layout.ts';
import { containerAfter } from '../machine/containers.ts';
import { durations } from '../machine/durations.ts';
import type { PracticeCluster } from '../cluster/cluster.ts';
import { validUntil } from '../machine/certificate-times.ts';
import type { Etcd } from '../cluster/etcd.ts';
import { servedEtcd } from '../etcd/running.ts';
import type { Machine } from '../machine/machine.ts';

/** The namespaces that an API server creates if its etcd has none. */
const systemNamespaces = ['default', 'kube-system', 'kube-public', 'kube-node-lease'];

/** The API server's client certificate for etcd. */
const etcdClient = `${layout.kubernetesPki}/apiserver-etcd-client.crt`;

/** The etcd behind a master's own API server; undefined if that does not answer. */
export function shownBy(cluster: PracticeCluster, machine: Machine): Etcd | undefined {
  const container = containerAfter(machine, 'kube-apiserver', durations.apiServer);
  const until = container && validUntil(machine, etcdClient);
  // an open connection to etcd continues after its certificate has expired
  if (!container || (until !== undefined && container.entered * 1000 > until)) return undefined;
  const etcd = servedEtcd(cluster, machine);
  if (!etcd) return undefined;
  for (const name of systemNamespaces)
    if (!etcd.store.object('Namespace', undefined, name)) {
      etcd.store.put({ apiVersion: 'v1', kind: 'Namespace', metadata: { name } }, cluster.clock.now());
      cluster.touch();
    }
  return etcd;
}

/** Whether a master's own API server answers. */
export const apiAnswers = (cluster: PracticeCluster, machine: Machine): boolean => shownBy(cluster, machine) !== undefined;
