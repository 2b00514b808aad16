import { layout } from '../../../../shared/model/layout.ts';
import { findContainerOlderThan } from '../machine/containers.ts';
import { durations } from '../machine/durations.ts';
import type { PracticeCluster } from '../cluster/cluster.ts';
import { certificatesIn, readAtStart, readCertificates } from '../machine/tls.ts';
import type { Etcd } from '../cluster/etcd.ts';
import { findServingEtcd } from '../etcd/members.ts';
import { findHandshakeError, loadMemberTls } from '../etcd/tls.ts';
import type { Container, Machine } from '../machine/machine.ts';
import { publishClientCas } from './published-cas.ts';
import { findLoopbackMember } from '../etcd/balancer.ts';

/** The namespaces that an API server creates if its etcd has none. */
const systemNamespaces = ['default', 'kube-system', 'kube-public', 'kube-node-lease'];

/** The API server's client certificate for etcd. */
const etcdClient = `${layout.kubernetesPki}/apiserver-etcd-client.crt`;

/** The etcd behind a master's own API server; undefined if that does not answer. */
export function findBackingEtcd(cluster: PracticeCluster, machine: Machine): Etcd | undefined {
  const container = findContainerOlderThan(machine, 'kube-apiserver', durations.apiServer);
  if (!container) return undefined;
  const member = findLoopbackMember(cluster, machine);
  const etcd = findServingEtcd(cluster, member);
  if (!etcd || !isConnectedToEtcd(machine, member, container)) return undefined;
  for (const name of systemNamespaces)
    if (!etcd.store.object('Namespace', undefined, name)) {
      etcd.store.put({ apiVersion: 'v1', kind: 'Namespace', metadata: { name } }, cluster.clock.now());
      cluster.touch();
    }
  publishClientCas(cluster, machine, etcd.store);
  return etcd;
}

/** An API server reads etcd's CA only when it starts. Its connection continues after a certificate has expired. */
function isConnectedToEtcd(machine: Machine, member: Machine, { since, entered }: Container): boolean {
  const { caPath, startedAt = 0 } = loadMemberTls(member) ?? {};
  const error = findHandshakeError(member, {
    trusted: certificatesIn(readAtStart(machine, 'kube-apiserver', since, caPath)),
    certificate: readCertificates(machine, etcdClient),
    dials: '127.0.0.1',
    at: Math.max(entered * 1000, startedAt),
  });
  return error === undefined;
}

/** Whether a master's own API server answers. */
export const isApiServerUp = (cluster: PracticeCluster, machine: Machine): boolean =>
  findBackingEtcd(cluster, machine) !== undefined;
