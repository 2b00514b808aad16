import { expect, test } from 'vitest';
import { importText } from './nodes.ts';

/** What a text is read as: a line for each node, then the login. */
function read(text: string): string[] {
  const { nodes, access, secrets } = importText(text);
  const own = (name: string) => secrets.find((secret) => secret.name === name)?.value ?? '';
  return [
    ...nodes.map(({ name, address, roles, port }) => [name, address, roles, port === '' ? [] : port].flat().join(' ')),
    ...(access?.user === undefined || access.user === '' ? [] : [`login ${access.user}`]),
    ...secrets.map(({ name }) => `secret ${own(name)}`),
  ];
}

// lists as people write them in chats, documents and terminals
test.each([
  ['full-width commas', '10.9.0.11，root，Hunter2'],
  ['values separated by dashes', '10.9.0.11----root----Hunter2'],
  ['a pasted ssh command', 'ssh root@10.9.0.11 -p 2222'],
  ['a VIP and a registry among the hosts', '10.9.0.11 m1\n10.9.0.12 w1\n10.9.0.9 harbor\n10.9.0.100 k8s-vip'],
  ['a hosts file with its command', '$ cat /etc/hosts\n127.0.0.1 localhost\n127.0.1.1 ubuntu\n10.9.0.11 m1'],
  ['ditto cells and empty cells', 'IP\t用户\t密码\n10.9.0.11\troot\tHunter2\n10.9.0.12\t同上\t同上\n10.9.0.13\tops\t--'],
  ['names with a site prefix', '10.9.0.11 bj-k8s-master01\n10.9.0.21 bj-k8s-node01'],
  ['headings in brackets', '[master]\n10.9.0.11 root Hunter2\n[node]\n10.9.0.21 root Hunter2'],
  ['headings in brackets, with names', '[master]\n10.9.0.11 m1 root Hunter2\n[node]\n10.9.0.21 w1 root Hunter2'],
  ['a registry under a heading', '[master]\n10.9.0.11 root Hunter2\n[harbor]\n10.9.0.41 root Hunter2'],
  ['bars without spaces', '|name|ip|role|user|\n|---|---|---|---|\n|m1|10.9.0.11|master|root|'],
  ['a hosts file with a repeated line', '127.0.0.1 localhost\n10.9.0.11 m1\n10.9.0.11 m1'],
  ['a name with the role first', '10.9.0.11 master1-k8s\n10.9.0.12 node1-k8s'],
  ['a table in Markdown', '| 主机名 | IP | 角色 |\n|---|---|---|\n| **m1** | `10.9.0.11` | master |'],
  ['headers with an SSH prefix', 'SSH用户,SSH密码,IP\nops,Hunter2,10.9.0.11'],
  ['names followed by addresses', 'master1: 10.9.0.11\nnode1: 10.9.0.21'],
  ['host names from a generic group', '[k8s]\n10.9.0.11 hostname=km1\n[master]\n10.9.0.11'],
  ['nothing from notes or unrelated settings', '[mysqld]\nport = 3306\nInstall the servers first and then'],
])('imports %s', (_, text) => {
  expect(read(text)).toMatchSnapshot();
});
