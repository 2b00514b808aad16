import { expect, test } from 'vitest';
import { summarizeImport } from '../summary.fixture.ts';

test('reads hosts by name, with roles from nested groups', () => {
  const text = `
apiVersion: kubekey.kubesphere.io/v1
kind: Inventory
metadata: { name: default }
spec:
  hosts:
    node1: { connector: { type: ssh, host: 192.0.2.11, port: 22, user: root, password: 0123 }, internal_ipv4: 10.0.0.11 }
    node2: { connector: { host: 192.0.2.12, port: 2222, user: root, password: 0123 }, internal_ipv6: "fd00::2" }
    nfs1: { connector: { host: 192.0.2.13 } }
  groups:
    k8s_cluster: { groups: [kube_control_plane, kube_worker] }
    kube_control_plane: { hosts: [node1] }
    kube_worker: { hosts: [node2] }
    etcd: { hosts: [node1] }
    nfs: { hosts: [nfs1] }
`;
  expect(summarizeImport(text)).toEqual([
    'kubekey-inventory',
    'node1 master address=192.0.2.11 nodeAddress=10.0.0.11',
    'node2 worker address=192.0.2.12 port=2222 nodeAddressV6=fd00::2',
    'login root by password, none',
    'ssh.password: 0123',
    'left host nfs1: storage',
  ]);
});

test('reads the cluster settings from the Config file', () => {
  const text = `
apiVersion: kubekey.kubesphere.io/v1
kind: Config
spec:
  kubernetes:
    kube_version: v1.34.4
    control_plane_endpoint: { host: lb.kubesphere.local, port: "{{ .kubernetes.apiserver.port }}", type: kube_vip, kube_vip: { address: 192.0.2.10 } }
  cni: { pod_cidr: 10.233.64.0/18, service_cidr: 10.233.0.0/18 }
`;
  expect(summarizeImport(text)).toEqual([
    'kubekey',
    'kubernetes: 1.34.4',
    'endpointAddress: 192.0.2.10',
    'endpointName: lb.kubesphere.local',
    'podSubnet: 10.233.64.0/18',
    'serviceSubnet: 10.233.0.0/18',
    'left setting spec.kubernetes.control_plane_endpoint.port: computed',
    'left setting spec.kubernetes.control_plane_endpoint.type: unused',
  ]);
});
