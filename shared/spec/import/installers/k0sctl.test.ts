import { expect, test } from 'vitest';
import { summarizeImport } from '../summary.fixture.ts';

test('reads hosts, their bastion and labels, and the cluster settings', () => {
  const text = `
apiVersion: k0sctl.k0sproject.io/v1beta1
kind: Cluster
metadata: { name: k0s }
spec:
  hosts:
  - role: controller
    installFlags: [--debug, "--labels=disk=ssd,zone=a"]
    ssh: { address: 10.0.0.1, user: root, port: 22, keyPath: ~/.ssh/id_rsa, bastion: { address: 203.0.113.9, user: jump, port: 2200 } }
  - role: controller+worker
    hostname: w1
    privateInterface: eth1
    privateAddress: 192.168.0.2
    openSSH: { address: 10.0.0.2, user: root, port: 2222, keyPath: ~/.ssh/id_rsa }
  k0s:
    version: 1.34.1+k0s.0
    config: { spec: { api: { externalAddress: 10.0.0.9, sans: [a.example.com, 10.0.0.9] }, network: { podCIDR: 10.244.0.0/16 } } }
`;
  expect(summarizeImport(text)).toEqual([
    'k0sctl',
    'master01 master address=10.0.0.1 labels=disk=ssd,zone=a',
    'w1 both address=10.0.0.2 port=2222 nodeAddress=192.168.0.2 interface=eth1 hostname=w1',
    'login root by key, none',
    'bastion 203.0.113.9:2200 jump by key',
    'name: k0s',
    'kubernetes: 1.34.1',
    'endpointAddress: 10.0.0.9',
    'extraSans: a.example.com, 10.0.0.9',
    'podSubnet: 10.244.0.0/16',
    'left setting spec.hosts[].installFlags[]: unused',
    'left setting ~/.ssh/id_rsa: key-file',
  ]);
});

test('reports a file without hosts, and an unknown role', () => {
  const head = 'apiVersion: k0sctl.k0sproject.io/v1beta1\nkind: Cluster\n';
  expect(summarizeImport(`${head}spec: { hosts: [] }`)).toEqual(['k0sctl', 'import.no-nodes 0']);
  expect(summarizeImport(`${head}spec: { hosts: [{ role: boss, ssh: { address: 10.0.0.1 } }] }`)).toEqual([
    'k0sctl',
    'worker01 worker address=10.0.0.1',
    'import.role spec.hosts[0] boss',
  ]);
});
