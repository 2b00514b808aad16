import { expect, test } from 'vitest';
import { summarizeImport } from '../summary.fixture.ts';

test('reads nested groups, and lists encrypted and templated values by variable and host', () => {
  const text = `
all:
  vars:
    ansible_user: ops
    ansible_password: !vault |
      $ANSIBLE_VAULT;1.2;AES256;prod
      6162
    ansible_become_password: "{{ vault_become }}"
  hosts:
    node1: { ansible_host: 10.0.0.11, ip: 10.1.0.11, node_labels: { disk: ssd } }
    node2: { ansible_host: 10.0.0.12, ansible_ssh_private_key_file: ~/.ssh/id_rsa }
  children:
    kube_control_plane: { hosts: { node1: } }
    kube_node: { hosts: { node1: , node2: } }
`;
  expect(summarizeImport(text)).toEqual([
    'kubespray',
    'node1 both address=10.0.0.11 nodeAddress=10.1.0.11 labels=disk=ssd',
    'node2 worker address=10.0.0.12 as ops',
    'login ops by password, sudo',
    'left variable ansible_password (node1): encrypted',
    'left variable ansible_become_password (node1): computed',
    'left variable ansible_password (node2): encrypted',
    'left variable ansible_become_password (node2): computed',
    'left setting ~/.ssh/id_rsa: key-file',
  ]);
});

test('imports etcd hosts that are not masters, also if they are workers', () => {
  const text = `
all:
  hosts: { m1: { ansible_host: 192.0.2.11 }, w1: { ansible_host: 192.0.2.21 }, e1: { ansible_host: 192.0.2.31 } }
  children:
    kube_control_plane: { hosts: { m1: } }
    kube_node: { hosts: { w1: } }
    etcd: { hosts: { e1: , w1: , m1: } }
`;
  expect(summarizeImport(text)).toEqual([
    'kubespray',
    'm1 master+etcd address=192.0.2.11',
    'w1 worker+etcd address=192.0.2.21',
    'e1 etcd address=192.0.2.31',
  ]);
});

test('infers masters from host names if the only group is generic', () => {
  const inGroup = (group: string) =>
    summarizeImport(
      `all: { children: { ${group}: { hosts: { master: { ansible_host: 10.0.1.24 }, worker1: { ansible_host: 10.0.2.109 } } } } }`,
    );
  const byName = ['ansible', 'master master address=10.0.1.24', 'worker1 worker address=10.0.2.109'];
  expect(inGroup('k8s_nodes')).toEqual(byName);
  expect(inGroup('k8s_all')).toEqual(byName);
  expect(inGroup('workers')).toContain('master worker address=10.0.1.24');
});
