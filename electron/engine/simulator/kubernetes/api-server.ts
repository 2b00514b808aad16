import { layout } from '../../../../shared/model/layout.ts';
import { findContainerOlderThan } from '../machine/containers.ts';
import { durations } from '../machine/durations.ts';
import type { PracticeCluster } from '../cluster/cluster.ts';
import { readExpiry } from '../machine/certificate-expiry.ts';
import type { Etcd } from '../cluster/etcd.ts';
import { findServingEtcd } from '../etcd/members.ts';
import type { Machine } from '../machine/machine.ts';

/** The namespaces that an API server creates if its etcd has none. */
const systemNamespaces = ['default', 'kube-system', 'kube-public', 'kube-node-lease'];

/** The API server's client certificate for etcd. */
const etcdClient = `${layout.kubernetesPki}/apiserver-etcd-client.crt`;

/** The etcd behind a master's own API server; undefined if that does not answer. */
export function findBackingEtcd(cluster: PracticeCluster, machine: Machine): Etcd | undefined {
  const container = findContainerOlderThan(machine, 'kube-apiserver', durations.apiServer);
  if (!container) return undefined;
  const { entered: startedAtSeconds } = container;
  const expiry = readExpiry(machine, etcdClient);
  // an open connection to etcd continues after its certificate has expired
  if (expiry !== undefined && startedAtSeconds * 1000 > expiry) return undefined;
  const etcd = findServingEtcd(cluster, machine);
  if (!etcd) return undefined;
  for (const name of systemNamespaces)
    if (!etcd.store.object('Namespace', undefined, name)) {
      etcd.store.put({ apiVersion: 'v1', kind: 'Namespace', metadata: { name } }, cluster.clock.now());
      cluster.touch();
    }
  return etcd;
}

/** Whether a master's own API server answers. */
export const isApiServerUp = (cluster: PracticeCluster, machine: Machine): boolean =>
  findBackingEtcd(cluster, machine) !== undefined;
