import { expect, test } from 'vitest';
import { isMasterByName, parseHostRoles, parseNodeRoles } from './roles.ts';

test.each([
  [
    'master',
    'Master Node;Control Plane Node;k8s-master;master1;主控节点;管理节点;Control Plane (Primary);主节点（master）;Node 1 (master);M;控制平面',
  ],
  ['worker', 'Worker Node;node;agent;工作节点;计算节点;worker节点;w;<none>;从节点'],
  ['both', 'master,worker;master worker;管理+计算;controller+worker;control-plane & node;混合节点;single;all'],
  ['etcd', 'etcd;ETCD节点;etcd node;k8s-etcd;e'],
  ['master+etcd', 'controlplane,etcd;control-plane/etcd;etcd master'],
  ['worker+etcd', 'worker,etcd;node+etcd'],
  ['both+etcd', 'master,worker,etcd;both+etcd'],
  [undefined, 'boss;oracle;harbor;'],
])('parses table cells as the role %s', (roles, cells) => {
  expect(cells.split(';').map((cell) => [cell, parseNodeRoles(cell)])).toEqual(cells.split(';').map((cell) => [cell, roles]));
});

test.each([
  [
    'master',
    'kube_control_plane kube-master kubernetes_master_nodes k8s_masters rke2_servers k3s_server additional_master controllers',
  ],
  ['worker', 'kube_node kube-nodes k8s_workers k8s_minions k3s_agents workers'],
  ['etcd', 'etcd'],
  ['bastion', 'bastion jump_host jumpserver'],
  ['registry', 'harbor image_registry docker_registry'],
  ['balancer', 'ex_lb load_balancers haproxy'],
  ['storage', 'nfs nfs_server'],
  ['', 'k8s_cluster'],
  [undefined, 'rabbitmq_cluster db_master postgres_servers calico_rr chrony'],
])('parses group names as the role %s', (role, groups) => {
  const read = (group: string) => parseHostRoles(group) && [...(parseHostRoles(group) ?? [])].join();
  expect(groups.split(' ').map((group) => [group, read(group)])).toEqual(groups.split(' ').map((group) => [group, role]));
});

test.each([
  ['master-b', true],
  ['k8s-cp-c1.corp', true],
  ['node-a', false],
  ['master-lb', false],
  ['mysql-master-a', false],
])('infers from the host name %s, which has a letter suffix, whether it is a master: %s', (name, isMaster) => {
  expect(isMasterByName(name)).toBe(isMaster);
});
