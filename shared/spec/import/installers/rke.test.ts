import { expect, test } from 'vitest';
import { summarizeImport } from '../summary.fixture.ts';

test('reads nodes with their roles, the bastion, networks and the version', () => {
  const text = `
nodes:
- { address: 192.0.2.11, internal_address: 10.0.0.11, user: rke, role: [controlplane, etcd], hostname_override: m1, port: "22" }
- { address: 192.0.2.21, user: rke, role: [worker], labels: { app: web }, taints: [{ key: gpu, value: "true", effect: NoSchedule }] }
- { address: 192.0.2.31, user: rke, role: [etcd], docker_socket: /var/run/docker.sock }
ssh_key_path: ~/.ssh/rke
bastion_host: { address: 203.0.113.9, user: jump }
cluster_name: prod
kubernetes_version: v1.34.4-rancher1-1
services:
  etcd: { snapshot: true }
  kube-api: { service_cluster_ip_range: 10.43.0.0/16 }
  kube-controller: { cluster_cidr: 10.42.0.0/16, service_cluster_ip_range: 10.43.0.0/16 }
`;
  expect(summarizeImport(text)).toEqual([
    'rke',
    'm1 master+etcd address=192.0.2.11 nodeAddress=10.0.0.11 hostname=m1',
    'worker01 worker address=192.0.2.21 labels=app=web taints=gpu=true:NoSchedule',
    'etcd01 etcd address=192.0.2.31',
    'login rke by key, sudo',
    'bastion 203.0.113.9 jump by key',
    'name: prod',
    'kubernetes: 1.34.4',
    'serviceSubnet: 10.43.0.0/16',
    'podSubnet: 10.42.0.0/16',
    'left setting nodes[].docker_socket: unused',
    'left setting services.etcd: unused',
    'left setting ~/.ssh/rke: key-file',
  ]);
});
