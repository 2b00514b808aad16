import { expect, test } from 'vitest';
import { importText } from '../../shared/spec/import/nodes.ts';
import { importSummary } from './host-list.ts';

test.each([
  ['import.column-unknown', 'name,address,role,colour\nm1,192.0.2.11,master,red'],
  ['import.key-file', '[masters]\nm1 ansible_host=192.0.2.11 ansible_ssh_private_key_file=~/.ssh/id_rsa'],
  ['import.encrypted', '[masters]\nm1 ansible_host=192.0.2.11 ansible_password="{{ vaulted }}"'],
  ['import.not-understood', '[masters]\nm1 ansible_host=192.0.2.11\n[all:vars]\nno assignment'],
])('reports skipped entries of a host list with their problem code: %s', (code, list) => {
  const imported = importText(list);
  expect(importSummary(imported, 'en').join('\n')).toContain(`[${code}]`);
  expect([imported.nodes.length, imported.problems]).toEqual([1, []]);
});
