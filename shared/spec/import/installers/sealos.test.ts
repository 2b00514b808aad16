import { expect, test } from 'vitest';
import { summarizeImport } from '../summary.fixture.ts';

test('reads addresses by role, the common login, and the settings of embedded kubeadm documents', () => {
  const text = `
apiVersion: apps.sealos.io/v1beta1
kind: Cluster
metadata: { name: default }
spec:
  hosts:
  - { ips: ["192.0.2.11:22", "192.0.2.12:2222"], roles: [master, amd64] }
  - { ips: ["192.0.2.21:22"], roles: [node, amd64] }
  image: ["labring/kubernetes:v1.34.4", "labring/helm:v3.8.2"]
  ssh: { user: root, passwd: 0123, port: 22 }
---
apiVersion: kubeadm.k8s.io/v1beta3
kind: ClusterConfiguration
networking: { podSubnet: 100.64.0.0/10 }
`;
  expect(summarizeImport(text)).toEqual([
    'sealos',
    'master01 master address=192.0.2.11',
    'master02 master address=192.0.2.12 port=2222',
    'worker01 worker address=192.0.2.21',
    'login root by password, none',
    'ssh.password: 0123',
    'name: default',
    'kubernetes: 1.34.4',
    'podSubnet: 100.64.0.0/10',
    'left setting spec.image: unused',
  ]);
});

test("a host's own login replaces the shared login", () => {
  const text = `
apiVersion: sealer.cloud/v2
kind: Cluster
spec:
  ssh: { user: root, passwd: one, port: "2222" }
  hosts: [{ ips: [192.0.2.11], roles: [master] }, { ips: [192.0.2.12], roles: [master] }, { ips: [192.0.2.21], roles: [node], ssh: { passwd: two } }]
`;
  expect(summarizeImport(text)).toContain('node.n3.password: two');
  expect(summarizeImport(text)).toContain('worker01 worker address=192.0.2.21 port=2222 as root');
});
