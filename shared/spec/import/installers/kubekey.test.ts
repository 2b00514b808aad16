import { expect, test } from 'vitest';
import { summarizeImport } from '../summary.fixture.ts';

const cluster = (spec: string, version = 'v1alpha2') =>
  `apiVersion: kubekey.kubesphere.io/${version}\nkind: Cluster\nmetadata: { name: sample }\nspec:\n${spec}`;

test('reads hosts, roles, labels, the endpoint, networks and the version', () => {
  const text = cluster(`
  hosts:
  - {name: node1, address: 172.16.0.2, internalAddress: 172.16.0.2, port: 8022, user: ubuntu, password: "Qcloud@123"}
  - {name: node2, address: 172.16.0.3, internalAddress: 10.0.0.3, user: ubuntu, password: "Qcloud@123"}
  - {name: node3, address: 172.16.0.4, privateKeyPath: "~/.ssh/id_rsa", labels: { disk: SSD }, arch: arm64}
  roleGroups: { etcd: [node1], control-plane: ["node[1:2]"], worker: [node2, node3] }
  controlPlaneEndpoint: { domain: lb.kubesphere.local, address: "", port: 6443 }
  kubernetes: { version: v1.34.4, clusterName: cluster.local }
  network: { plugin: calico, kubePodsCIDR: 10.233.64.0/18, kubeServiceCIDR: 10.233.0.0/18 }
  registry: { privateRegistry: "", insecureRegistries: [] }
`);
  expect(summarizeImport(text)).toEqual([
    'kubekey',
    'node1 master+etcd address=172.16.0.2 port=8022',
    'node2 both address=172.16.0.3 nodeAddress=10.0.0.3',
    'node3 worker address=172.16.0.4 labels=disk=SSD as root',
    'login ubuntu by password, sudo',
    'ssh.password: Qcloud@123',
    'name: sample',
    'kubernetes: 1.34.4',
    'endpointName: lb.kubesphere.local',
    'endpointPort: 6443',
    'podSubnet: 10.233.64.0/18',
    'serviceSubnet: 10.233.0.0/18',
    'dnsDomain: cluster.local',
    'cni: calico',
    'left setting spec.hosts[].arch: unused',
    'left setting ~/.ssh/id_rsa: key-file',
  ]);
});

test('passwords keep the text that was written, even if YAML reads a number', () => {
  const hosts = ['012345', '1e3', '12345678', 'yes', '0x1F', '2026-01-02'].map(
    (password, i) => `  - {name: n${i}, address: 192.0.2.${i + 1}, user: root, password: ${password}}\n`,
  );
  const text = cluster(`  hosts:\n${hosts.join('')}  roleGroups: { master: [n0], worker: ["n[1:5]", n9] }\n`, 'v1alpha1');
  const all = summarizeImport(text);
  expect(all.filter((line) => line.includes('password:'))).toEqual([
    'ssh.password: 012345',
    'node.n2.password: 1e3',
    'node.n3.password: 12345678',
    'node.n4.password: yes',
    'node.n5.password: 0x1F',
    'node.n6.password: 2026-01-02',
  ]);
  expect(all).toContain('left host n9: not-listed');
});

test('reads the Cluster document, lists the other document as skipped, and splits dual-stack values', () => {
  const text = `${cluster(`
  hosts: [{name: m1, address: 192.0.2.11, internalAddress: "10.0.0.11,2001:db8::11"}]
  roleGroups: { control-plane: [m1], worker: [m1] }
  network: { kubePodsCIDR: "10.233.64.0/18,fd85::/112" }
`)}---
apiVersion: installer.kubesphere.io/v1alpha1
kind: ClusterConfiguration
metadata: { name: ks-installer }
`;
  expect(summarizeImport(text)).toEqual([
    'kubekey',
    'm1 both address=192.0.2.11 nodeAddress=10.0.0.11 nodeAddressV6=2001:db8::11',
    'name: sample',
    'podSubnet: 10.233.64.0/18',
    'dualStack: true',
    'left document ClusterConfiguration ks-installer: document',
    'left setting spec.network.kubePodsCIDR: ipv6-pod-cidr',
  ]);
});

test('skips a host that only runs a registry, and keeps one that only runs etcd', () => {
  const text = cluster(`
  hosts: [{name: m1, address: 192.0.2.11}, {name: harbor, address: 192.0.2.31}, {name: e1, address: 192.0.2.41}, {name: x, address: 192.0.2.51}]
  roleGroups: { etcd: [e1], control-plane: [m1], registry: [harbor] }
`);
  expect(summarizeImport(text)).toEqual([
    'kubekey',
    'm1 master address=192.0.2.11',
    'e1 etcd address=192.0.2.41',
    'name: sample',
    'left host harbor: registry',
    'left host x: no-role',
  ]);
});

test("KubeKey's clusterName is read as the DNS domain only for earlier KubeKey versions", () => {
  const domain = (kubernetes: string) =>
    summarizeImport(cluster(`  hosts: []\n  kubernetes: { version: v1.34.4, ${kubernetes} }\n`)).filter((line) =>
      /dnsDomain|clusterName/.test(line),
    );
  const isUnused = 'left setting spec.kubernetes.clusterName: unused';
  expect(domain('clusterName: prod-a, dnsDomain: corp.local')).toEqual(['dnsDomain: corp.local', isUnused]);
  expect(domain('clusterName: cluster.local, dnsDomain: corp.local')).toEqual(['dnsDomain: corp.local', isUnused]);
  expect(domain('clusterName: corp.local')).toEqual(['dnsDomain: corp.local']);
  expect(domain('clusterName: prod-a')).toEqual([isUnused]);
});

test('recognises a file that mostly consists of a private key', () => {
  const lines = Array.from({ length: 25 }, () => 'b3BlbnNzaC1rZXk');
  const key = ['-----BEGIN OPENSSH PRIVATE KEY-----', ...lines, '-----END OPENSSH PRIVATE KEY-----'];
  const text = cluster(`  hosts:
  - name: m1
    address: 192.0.2.11
    privateKey: |-
${key.map((line) => `      ${line}\n`).join('')}  roleGroups: { master: [m1] }
`);
  expect(summarizeImport(text)).toEqual([
    'kubekey',
    'm1 master address=192.0.2.11',
    'login root by key, none',
    `ssh.key: ${key.join('\n')}`,
    'name: sample',
  ]);
  // in a file that cannot be parsed, the lines of a key are no table
  expect(summarizeImport(text.replace('[m1]', '{{ masters }}'))).toEqual(['private-key', 'import.refused private-key']);
});

const rows = (indent: string): string =>
  [
    '{name: k8s-master1, address: 172.16.0.2, user: root}',
    '{name: db, address: 172.16.0.3, internalAddress: 10.0.0.3, user: root}',
  ]
    .map((row) => `${indent}- ${row}\n`)
    .join('');

test.each([
  ['alone', rows('')],
  ['indented', rows('  ')],
  ['below their key', `  hosts:\n${rows('  ')}`],
  ['below spec', `spec:\n  hosts:\n${rows('  ')}`],
])('reads a pasted KubeKey host list %s', (_, text) => {
  expect(summarizeImport(text).slice(0, 3)).toEqual([
    'kubekey',
    'k8s-master1 master address=172.16.0.2',
    'db worker address=172.16.0.3 nodeAddress=10.0.0.3',
  ]);
});

test('pasted KubeKey role groups set the roles of pasted hosts', () => {
  const text = `hosts:\n${rows('')}roleGroups: { control-plane: [db], worker: [k8s-master1] }\n`;
  expect(summarizeImport(text).slice(1, 3)).toEqual([
    expect.stringMatching(/^k8s-master1 worker/),
    expect.stringMatching(/^db master/),
  ]);
});
