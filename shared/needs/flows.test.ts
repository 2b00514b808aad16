import { expect, test } from 'vitest';
import { buildTestSpec } from '../../test/fixtures/site.ts';
import { clusterSpec, type ClusterSpec } from '../spec/cluster-spec.ts';
import { flowsToRole } from './flows.ts';

const flows = (role: 'master' | 'worker', spec: ClusterSpec) =>
  flowsToRole({ master: role === 'master', etcd: role === 'master' }, spec, 2222).map(
    ({ protocol, port = '', clients }) => `${protocol} ${port} from ${clients.who.join(', ')}`,
  );

test('masters accept API traffic from anywhere, and etcd and VRRP only from each other', () => {
  expect(flows('worker', buildTestSpec())).toEqual(['tcp 10250 from nodes, pods', 'udp 8472 from nodes']);
  expect(flows('master', buildTestSpec())).toEqual([
    ...flows('worker', buildTestSpec()),
    'tcp 6443 from anybody',
    'tcp 2379 from masters, etcd',
    'tcp 2380 from etcd',
    'vrrp  from masters',
  ]);
});

test('a registry, NTP and SSH between nodes add their own required traffic, and an external endpoint needs no VRRP', () => {
  const spec = clusterSpec.parse({
    ...buildTestSpec(),
    endpoint: { kind: 'external', address: '10.0.0.5' },
    network: { plugin: { kind: 'flannel', backend: 'host-gw' } },
    registry: { kind: 'cluster', port: 5001 },
    time: { source: 'first-master' },
    mutualTrust: true,
  });
  expect(flows('worker', spec)).toEqual(['tcp 10250 from nodes, pods', 'udp 8472 from nodes', 'tcp 2222 from nodes']);
  const master = flows('master', spec);
  expect(master).toEqual(expect.arrayContaining(['tcp 5001 from nodes', 'udp 123 from nodes', 'tcp 2222 from nodes']));
  expect(master.join()).not.toContain('vrrp');
});
