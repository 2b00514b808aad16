import { expect, test } from 'vitest';
import { importText } from './nodes.ts';
import { summarizeImport } from './summary.fixture.ts';

const assumed = (text: string): string[] => importText(text).assumed.map(({ why, nodes }) => `${why}: ${nodes.join(' ')}`);

test.each([
  ['name,ip,role\nm1,192.0.2.11,master', []],
  ['192.0.2.11 master\n192.0.2.12 master', ['name: master01 master02']],
  ['k8s-master1 192.0.2.11\ngitlab 192.0.2.30', ['role-from-name: k8s-master1', 'worker: gitlab']],
  ['name,ip,role\nK8S_M1,192.0.2.11,master', ['renamed: k8s-m1']],
  ['name,ip,role\nweb,192.0.2.21-22,worker', ['numbered: web-1 web-2']],
  ['[nodes]\nmaster1 ansible_host=192.0.2.11\nbig ansible_host=192.0.2.21', ['role-from-name: master1 big']],
  ['[masters]\nm1 ansible_host=192.0.2.11\n[control]\nc1 ansible_host=192.0.2.9', ['control-node: c1']],
  ['主机名,IP,角色\nc1,192.0.2.9,控制节点\nm1,192.0.2.11,Master节点', ['control-node: c1']],
  ['主机名,IP,角色\nc1,192.0.2.9,控制节点\nw1,192.0.2.21,工作节点', []],
])('an import lists each inferred role and node name: %j', (text, expected) => {
  expect(assumed(text)).toEqual(expected);
});

test('hosts and children of an inventory may be lists', () => {
  const text = `all:
  hosts: { m1: { ansible_host: 192.0.2.11 } }
  children:
    masters: { hosts: [m1] }
    workers:
      hosts:
        - 192.0.2.21
        - { name: w2, ansible_host: 192.0.2.22 }
        - w3: { ansible_host: 192.0.2.23 }`;
  expect(summarizeImport(text).slice(1)).toEqual([
    'm1 master address=192.0.2.11',
    'worker01 worker address=192.0.2.21',
    'w2 worker address=192.0.2.22',
    'w3 worker address=192.0.2.23',
  ]);
  expect(summarizeImport('k8s: { children: [masters] }\nmasters: { hosts: [192.0.2.11] }').slice(1)).toEqual([
    'master01 master address=192.0.2.11',
  ]);
  expect(summarizeImport('ingress: { hosts: [a.example.com] }')).toContain('import.refused document');
});

test.each([
  ['[masters]\n2001:db8::a:11', 'master01'],
  ['[masters]\nm1 ansible_host=2001:db8::a:11', 'm1'],
  ['name,ip,role\nm1,2001:db8::a:11,master', 'm1'],
  ['m1 2001:db8::a:11 master', 'm1'],
  [
    'apiVersion: apps.sealos.io/v1beta1\nkind: Cluster\nspec: { hosts: [{ ips: ["2001:db8::a:11"], roles: [master] }] }',
    'master01',
  ],
])('a host with only an IPv6 address is imported with its role, and its address is reported as unsupported: %j', (text, name) => {
  expect(summarizeImport(text).slice(1)).toEqual([
    `${name} master`,
    `left host ${name} (2001:db8::a:11): ipv6`,
    `import.no-address ${name}`,
  ]);
});

test('a host with both IPv4 and IPv6 addresses is imported with the IPv4 address', () => {
  expect(summarizeImport('[masters]\nm1 ansible_host=2001:db8::11 ip=192.0.2.11').slice(1)).toEqual([
    'm1 master address=192.0.2.11',
    'left host m1 (2001:db8::11): ipv6',
  ]);
});

test.each(['hun\u00a0ter2', 'hun\u200bter2', '“hunter2”'])(
  'a password that pasting may have changed is not stored: %j',
  (password) => {
    const { secrets, skipped } = importText(`name,ip,user,password\nm1,192.0.2.11,root,${password}`);
    expect([secrets, skipped]).toEqual([[], [{ what: 'setting', name: 'ssh.password', why: 'pasted-secret' }]]);
  },
);
