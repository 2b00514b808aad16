import { expect, test } from 'vitest';
import { importText } from '../nodes.ts';
import { summarizeImport } from '../summary.fixture.ts';

test('reads the output of ansible-inventory --list', () => {
  const shared = { ansible_user: 'ops', ansible_password: '0123', kube_pods_subnet: '10.244.0.0/16' };
  const text = JSON.stringify(
    {
      _meta: {
        hostvars: {
          n1: { ansible_host: '192.0.2.11', ...shared },
          n2: { ansible_host: '192.0.2.12', ansible_port: 2222, ...shared },
        },
      },
      all: { children: ['ungrouped', 'kube_control_plane', 'kube_node'] },
      kube_control_plane: { hosts: ['n1'] },
      kube_node: { hosts: ['n2'] },
    },
    null,
    4,
  );
  expect(summarizeImport(text)).toEqual([
    'kubespray',
    'n1 master address=192.0.2.11',
    'n2 worker address=192.0.2.12 port=2222',
    'login ops by password, sudo',
    'ssh.password: 0123',
    'podSubnet: 10.244.0.0/16',
  ]);
});

test('reads groups that are plain lists, as inventory scripts print them', () => {
  expect(summarizeImport('{"masters": ["192.0.2.11"], "workers": ["192.0.2.21"], "_meta": {"hostvars": {}}}')).toEqual([
    'ansible',
    'master01 master address=192.0.2.11',
    'worker01 worker address=192.0.2.21',
  ]);
});

test('recognises JSON in which most lines are addresses', () => {
  const addresses = (from: number, count: number) => Array.from({ length: count }, (_, i) => `10.0.0.${from + i}`);
  const groups = { masters: { hosts: addresses(11, 3) }, workers: { hosts: addresses(21, 12) } };
  const { nodes } = importText(JSON.stringify({ _meta: { hostvars: {} }, ...groups }, null, 2));
  expect(nodes.filter(({ roles }) => roles === 'master').map(({ address }) => address)).toEqual(addresses(11, 3));
  expect(nodes.filter(({ roles }) => roles === 'worker').map(({ address }) => address)).toEqual(addresses(21, 12));
});
