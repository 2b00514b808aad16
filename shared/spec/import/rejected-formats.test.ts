import { expect, test } from 'vitest';
import { isEmptyImport } from './rows.ts';
import { importText } from './nodes.ts';

test.each([
  ['vault', '$ANSIBLE_VAULT;1.1;AES256\n62313365396662343061\n6134333665353966363534\n'],
  ['template', '[workers]\n{% for node in workers %}\n{{ node.name }} ansible_host={{ node.ip }}\n{% endfor %}\n'],
  ['template', '[masters]\n%{ for ip in masters ~}\n${ip}\n%{ endfor ~}\n'],
  ['template', 'spec:\n  hosts: {{ .Values.masters | toYaml }}\n  name: {{ .Values.name }}\n'],
  ['private-key', '-----BEGIN OPENSSH PRIVATE KEY-----\nb3BlbnNzaA==\n-----END OPENSSH PRIVATE KEY-----\n'],
  ['barque', 'apiVersion: barque/v1\nkind: Cluster\nnodes: []\n'],
  ['kubeconfig', 'apiVersion: v1\nkind: Config\nclusters: []\ncontexts: []\n'],
  ['kubernetes', 'apiVersion: v1\nkind: Service\nmetadata: { name: web }\n'],
  ['playbook', '- hosts: all\n  tasks: [{ ping: }]\n'],
  ['document', 'services:\n  web:\n    image: nginx\n'],
  ['document', '{"masters": ["192.0.2.11"], "password": "hunter2"}'],
  ['document', '- name: m1\n  address: 192.0.2.11\n'],
])('rejects a file of the kind %s, and names the kind', (kind, text) => {
  const imported = importText(text);
  expect(isEmptyImport(imported)).toBe(true);
  expect(imported.problems).toEqual([{ code: 'import.refused', params: { kind } }]);
});

test('for a document that cannot be parsed, the position of the error is reported', () => {
  expect(importText('all:\n\thosts:\n\t\tm1:\n').problems).toMatchObject([{ code: 'import.unreadable', params: { at: '2' } }]);
});
