import { expect, test } from 'vitest';
import { importText } from './nodes.ts';
import { summarizeImport } from './summary.fixture.ts';

// reduced samples of public inventories, guides and tables
test.each([
  [
    'Host m1\n  HostName 192.0.2.11\n  User ops\n  ProxyCommand ssh -W %h:%p %r@203.0.113.9',
    'bastion 203.0.113.9 ops by password',
  ],
  [
    '[masters]\nm1 ansible_host=192.0.2.11\n[all:vars]\nansible_ssh_common_args=-o ProxyCommand="ssh -i \'~/.ssh/k\' -W %h:%p jump@203.0.113.9"',
    'bastion 203.0.113.9 jump by key',
  ],
  ['192.0.2.11 k8s-master\t# 主节点\n192.0.2.21 k8s-node1\t\t# 从节点', 'k8s-master master address=192.0.2.11'],
  ['主机名,IP,集群角色\na,192.0.2.11,"controlplane、etcd"\nb,192.0.2.21,worker', 'a master address=192.0.2.11'],
  ['127.0.0.1 localhost\n0.0.0.0 ads.example.com\n192.0.2.11 m1\n192.0.2.11 m1.cluster.local m1', 'm1 worker address=192.0.2.11'],
  [
    '127.0.0.1 localhost\n192.0.2.10 apiserver.cluster.local\n192.0.2.11 k8s-master1',
    'left host apiserver.cluster.local: balancer',
  ],
  ['[k8s_master]\n192.0.2.11\n[k8s_work]\n192.0.2.21', 'worker01 worker address=192.0.2.21'],
  ['主机名,外网IP,内网IP地址\na,203.0.113.1,192.0.2.11\nb,203.0.113.2,', 'a worker address=203.0.113.1 nodeAddress=192.0.2.11'],
  ['Role,FQDN,IP\nMaster,m1.example.com,192.0.2.11', 'm1.example.com master address=192.0.2.11'],
  [
    'apiVersion: apps.sealos.io/v1beta1\nkind: Cluster\nspec:\n  hosts:\n  - { ips: [192.0.2.11], roles: [master] }\n  - { ips: [192.0.2.21], roles: [node, db] }',
    'worker01 worker address=192.0.2.21',
  ],
  [
    'apiVersion: sealer.aliyun.com/v1alpha1\nkind: Cluster\nspec:\n  masters: { ipList: [192.0.2.11] }\n  nodes: { ipList: [192.0.2.21] }',
    'master01 master address=192.0.2.11',
  ],
  [
    'apiVersion: kubekey.kubesphere.io/v1\nkind: Inventory\nspec:\n  hosts:\n    m1: { connector: { type: local }, internal_ipv4: 192.0.2.11 }\n    m2: { connector: { host: m2 }, internal_ipv4: 192.0.2.12 }\n  groups: { kube_control_plane: { hosts: [m1, m2] } }',
    'm2 master address=192.0.2.12',
  ],
  ['主机名,IP,数据盘\nm1,192.0.2.11,200G', 'left column 数据盘: unused'],
])('imports the real-world sample %j', (text, line) => {
  expect(summarizeImport(text).filter((one) => one === line)).toEqual([line]);
});

test('a password in a ProxyCommand is treated as a secret, not as part of the address', () => {
  const command = 'sshpass -p hunter2 ssh -W %h:%p jump@203.0.113.9';
  const { secrets, ...rest } = importText(`Host m1\n  HostName 192.0.2.11\n  ProxyCommand ${command}`);
  expect(secrets.map(({ value }) => value)).toContain('hunter2');
  expect(JSON.stringify(rest)).not.toContain('hunter2');
  expect(JSON.stringify(rest)).toContain('203.0.113.9');
});
