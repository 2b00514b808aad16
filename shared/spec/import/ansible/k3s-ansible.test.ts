import { expect, test } from 'vitest';
import { summarizeImport } from '../summary.fixture.ts';

test('maps server and agent to roles, and lists the token without its value', () => {
  const text = `
k3s_cluster:
  children:
    server: { hosts: { 192.0.2.11: , 192.0.2.12: , 192.0.2.13: } }
    agent: { hosts: { 192.0.2.21: } }
  vars:
    ansible_user: ubuntu
    k3s_version: v1.34.4+k3s1
    token: "changeme!"
    api_endpoint: "{{ hostvars[groups['server'][0]]['ansible_host'] | default(groups['server'][0]) }}"
`;
  expect(summarizeImport(text)).toEqual([
    'k3s-ansible',
    'master01 master address=192.0.2.11',
    'master02 master address=192.0.2.12',
    'master03 master address=192.0.2.13',
    'worker01 worker address=192.0.2.21',
    'login ubuntu by password, sudo',
    'kubernetes: 1.34.4',
    'left variable api_endpoint: computed',
    'left variable token: unused',
  ]);
});
