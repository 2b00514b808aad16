import { etcdBalancer, etcdBalancerFiles } from '../../../../shared/components/etcd-balancer/balancer.ts';
import type { PracticeCluster } from '../cluster/cluster.ts';
import type { Machine } from '../machine/machine.ts';
import { findContainer } from '../machine/containers.ts';
import { findServingEtcd } from './members.ts';

/** The machine whose member answers at a machine's 127.0.0.1:2379: itself, or one that its load balancer lists. */
export function findLoopbackMember(cluster: PracticeCluster, machine: Machine): Machine {
  if (findContainer(machine, etcdBalancer.name) === undefined) return machine;
  const servers = (machine.files.text(etcdBalancerFiles.config) ?? '').matchAll(/ ([\d.]+):2379 check/g);
  const listed = [...servers].flatMap(([, address = '']) => cluster.findByAddress(address) ?? []);
  return listed.find((one) => findServingEtcd(cluster, one)) ?? listed.find(({ etcd }) => etcd) ?? machine;
}
