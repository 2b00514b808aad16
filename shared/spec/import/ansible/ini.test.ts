import { expect, test } from 'vitest';
import { summarizeImport } from '../summary.fixture.ts';

test('maps groups to roles, inherits variables, and skips hosts of other groups', () => {
  const text = `
# a comment
[all]
node1 ansible_host=95.54.0.12 ip=10.3.0.1 etcd_member_name=etcd1
node2 ansible_host=95.54.0.13  ansible_port=2222 ansible_user=ops ansible_password='p#a "q" ss' ansible_become=yes
node[3:4]
spare ansible_host=1.2.3.4

[all:vars]
ansible_user = root
ansible_password = "common"

[kube_control_plane]
node1
node2

[etcd:children]
kube_control_plane

[kube_node]
node[2:4]

[k8s_cluster:children]
kube_control_plane
kube_node
`;
  expect(summarizeImport(text)).toEqual([
    'kubespray',
    'node1 master address=95.54.0.12 nodeAddress=10.3.0.1',
    'node2 both address=95.54.0.13 port=2222 as ops',
    'node3 worker',
    'node4 worker',
    'login root by password, none',
    'ssh.password: common',
    'node.n2.password: p#a "q" ss',
    'left host spare: no-role',
    'left variable etcd_member_name: unused',
    'import.no-address node3 node4',
  ]);
});

test.each([
  [
    '[k8s_master]\n192.0.2.11 hostname=k8s-m1\n[k8s_worker]\n192.0.2.21',
    ['k8s-m1 master address=192.0.2.11 hostname=k8s-m1', 'worker01 worker address=192.0.2.21'],
  ],
  [
    '[masters]\nm1 ansible_host=192.0.2.11\n[k8s_workers]\nw1 ansible_host=192.0.2.21',
    ['m1 master address=192.0.2.11', 'w1 worker address=192.0.2.21'],
  ],
  [
    '[kubernetes_master_nodes]\n192.0.2.11\n[kubernetes_worker_nodes]\n192.0.2.21',
    ['master01 master address=192.0.2.11', 'worker01 worker address=192.0.2.21'],
  ],
  [
    '[master]\n192.0.2.11\n[additional_master]\n192.0.2.12\n[node]\n192.0.2.21',
    ['master01 master address=192.0.2.11', 'master02 master address=192.0.2.12', 'worker01 worker address=192.0.2.21'],
  ],
  [
    '[rke2_servers]\n192.0.2.11\n[rke2_agents]\n192.0.2.21',
    ['master01 master address=192.0.2.11', 'worker01 worker address=192.0.2.21'],
  ],
  [
    '[kube-masters]\n192.0.2.11:2222\n[k8s_minions]\n192.0.2.21',
    ['master01 master address=192.0.2.11 port=2222', 'worker01 worker address=192.0.2.21'],
  ],
])('recognises common group names: %j', (text, rows) => {
  expect(summarizeImport(text).slice(1)).toEqual(rows);
});

test('if no group names a role, all hosts are imported and the groups are listed', () => {
  expect(summarizeImport('[web]\na ansible_host=192.0.2.1\n[servers]\nb ansible_host=192.0.2.2')).toEqual([
    'ansible',
    'a worker address=192.0.2.1',
    'b worker address=192.0.2.2',
    'left group web: no-roles',
    'left group servers: no-roles',
  ]);
});

test('prefers the variables of the nearest group, and tolerates a cycle of groups', () => {
  const near = '[workers]\nw1 ansible_host=10.0.0.1\n[workers:vars]\nansible_user=near\n';
  const far = '[top:children]\nworkers\n[top:vars]\nansible_user=far\n[all:vars]\nansible_user=farthest';
  expect(summarizeImport(near + far)).toContain('login near by password, sudo');
  expect(summarizeImport('[masters:children]\nb\n[b:children]\nmasters\n[b]\nm1 ansible_host=10.0.0.1')).toContain(
    'm1 master address=10.0.0.1',
  );
});

test('reads a bastion from a group, or from the arguments of ssh', () => {
  const nodes = '[kube_control_plane]\nm1 ansible_host=10.0.0.11\n[kube_node]\nw1 ansible_host=10.0.0.21\n';
  expect(
    summarizeImport(`${nodes}[bastion]\nb ansible_host=203.0.113.9 ansible_user=jump\n[all:vars]\nansible_user=ops`),
  ).toContain('bastion 203.0.113.9 jump by password');
  const command = `ansible_ssh_common_args='-o StrictHostKeyChecking=no -o ProxyCommand="ssh -i ~/.ssh/k -W %h:%p -q jump@203.0.113.9 -p 2200"'`;
  expect(summarizeImport(`${nodes}[all:vars]\n${command}`)).toContain('bastion 203.0.113.9:2200 jump by key');
  expect(summarizeImport(nodes.replace('11\n', '11 ansible_ssh_common_args="-J jump@203.0.113.9:2200"\n'))).toEqual([
    'kubespray',
    'm1 master address=10.0.0.11',
    'w1 worker address=10.0.0.21',
    'bastion 203.0.113.9:2200 jump by password',
    'left host w1: direct',
  ]);
});

test('reads labels and taints given as JSON', () => {
  const text = `[kube_control_plane]\nm1 ansible_host=192.0.2.11\n[kube_node]
g1 ansible_host=192.0.2.21 node_labels='{"node-pool":"gpu"}' node_taints='["gpu=true:NoSchedule"]'`;
  expect(summarizeImport(text)).toContain('g1 worker address=192.0.2.21 labels=node-pool=gpu taints=gpu=true:NoSchedule');
});

test('skips a templated address, and does not substitute another address', () => {
  const text = `[kube_control_plane]
m1 ansible_host="{{ m1_ip }}" ip=10.0.0.11 ansible_password="{{ lookup('env','PW') }}"
m2 ansible_host=\${M2_IP}
`;
  expect(summarizeImport(text)).toEqual([
    'kubespray',
    'm1 master nodeAddress=10.0.0.11',
    'm2 master',
    'left variable ansible_host (m1): computed',
    'left variable ansible_password (m1): computed',
    'left variable ansible_host (m2): computed',
    'import.no-address m1 m2',
  ]);
});

test('ignores a host name that is set in an unrelated group', () => {
  expect(summarizeImport('[kube_master]\n192.0.2.11\n[rabbitmq_cluster]\n192.0.2.11 hostname=mq-1')).toEqual([
    'ansible',
    'master01 master address=192.0.2.11',
    'left variable hostname (192.0.2.11): other-group',
  ]);
});

test('reads the become method and its password', () => {
  const login = (vars: string) =>
    summarizeImport(`[masters]\n192.0.2.11\n[masters:vars]\n${vars}`).filter((line) => /^login|become/.test(line));
  expect(login('ansible_user=ops\nansible_become=on')).toEqual(['login ops by password, sudo']);
  expect(login('ansible_ssh_user=kylin\nansible_become_method=su\nansible_become_password=Root-1')).toEqual([
    'login kylin by password, su',
    'ssh.become: Root-1',
  ]);
  expect(login('ansible_user=root\nansible_ssh_pass=')).toEqual(['login root by password, none']);
});

test('expands ranges with letters and steps, and reports an invalid one', () => {
  expect(summarizeImport('[masters]\nm-[a:c] \n[workers]\nw[01:05:2]\n').slice(1, 7)).toEqual([
    'm-a master',
    'm-b master',
    'm-c master',
    'w01 worker',
    'w03 worker',
    'w05 worker',
  ]);
  expect(summarizeImport('[masters]\nm[3:1] ansible_host=10.0.0.1')).toContain('import.range 2 m[3:1] form 5000');
});

test('an invalid line is reported by its number, but never shown', () => {
  const text = '[masters]\nm1 ansible_host=192.0.2.11 hunter2\n[all:vars]\nhunter2\n';
  expect(summarizeImport(text)).toEqual([
    'ansible',
    'm1 master address=192.0.2.11',
    'left line 2: not-understood',
    'left line 4: not-understood',
  ]);
});

test('reads hosts that have a login but no group', () => {
  const login = 'ansible_ssh_user=ops ansible_ssh_pass=Secret1';
  expect(summarizeImport(`192.0.2.11 ${login}\n192.0.2.12 ${login}`)).toEqual([
    'ansible',
    'worker01 worker address=192.0.2.11',
    'worker02 worker address=192.0.2.12',
    'login ops by password, sudo',
    'ssh.password: Secret1',
  ]);
});

test.each(['nodes', 'k8s_all', 'servers', 'all_nodes', 'k8s_nodes'])(
  'the parent group %s of masters and workers assigns no role',
  (group) => {
    const text = `[masters]\nm1 ansible_host=10.0.0.11\n[workers]\nw1 ansible_host=10.0.0.21\n[${group}:children]\nmasters\nworkers`;
    expect(summarizeImport(text).slice(1)).toEqual(['m1 master address=10.0.0.11', 'w1 worker address=10.0.0.21']);
  },
);

test('masters become workers too if they are the only children of the node group', () => {
  expect(summarizeImport('[kube_control_plane]\nm1 ansible_host=10.0.0.11\n[kube_node:children]\nkube_control_plane')).toContain(
    'm1 both address=10.0.0.11',
  );
});

test('a comment after a value is not part of it', () => {
  const text = `[masters]
192.0.2.11
[all:vars]
ansible_ssh_pass="Pa1"  # root
ansible_user='ops' # "the operator"
EX_APISERVER_VIP="192.0.2.100" # vip
ansible_become_password="a # b"
`;
  expect(summarizeImport(text)).toEqual([
    'kubeasz',
    'master01 master address=192.0.2.11',
    'login ops by password, sudo',
    'ssh.password: Pa1',
    'ssh.become: a # b',
    'endpointAddress: 192.0.2.100',
  ]);
});

test.each(['host_name', 'nodename', 'k8s_hostname'])(
  'a host that is listed by its address takes its name from the variable %s',
  (variable) => {
    expect(summarizeImport(`[masters]\n10.0.0.11 ${variable}=red\n[workers]\n10.0.0.21 ${variable}=blue\n`).slice(1, 3)).toEqual([
      expect.stringMatching(/^red master address=10.0.0.11/),
      expect.stringMatching(/^blue worker address=10.0.0.21/),
    ]);
  },
);
