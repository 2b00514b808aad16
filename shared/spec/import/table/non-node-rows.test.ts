import { expect, test } from 'vitest';
import { summarizeImport } from '../summary.fixture.ts';

const read = (...rows: readonly string[]): string[] =>
  summarizeImport(rows.map((row) => `| ${row} |`).join('\n'))
    .slice(1)
    .filter((line) => !line.startsWith('left column'));

const header = '主机名 | IP | 说明 | 软件';
const nodes = ['a1 | 192.0.2.11 | Master节点 | etcd、haproxy、VIP', 'b1 | 192.0.2.21 | Node节点 | kubelet'];
const nodeLines = ['a1 master address=192.0.2.11', 'b1 worker address=192.0.2.21'];

test.each([
  ['controller | 192.0.2.9 | 控制节点 | ansible', 'left host controller: deployer'],
  ['ops | 192.0.2.9 | 部署机 |', 'left host ops: deployer'],
  ['hub | 192.0.2.9 | 私有仓库 |', 'left host hub: registry'],
  ['hub | 192.0.2.9 | | Harbor', 'left host hub: registry'],
  ['k8s-master-lb | 192.0.2.9 | |', 'left host k8s-master-lb: balancer'],
  ['front | 192.0.2.9 | Load Balancer (Master) |', 'left host front: balancer'],
  ['VIP | 192.0.2.9 | VIP地址 |', 'endpointAddress: 192.0.2.9'],
  ['k8s-master-lb | 192.0.2.9 | keepalived 虚拟 IP |', 'endpointAddress: 192.0.2.9'],
  ['- | 192.0.2.9（VIP） | 负载均衡 |', 'endpointAddress: 192.0.2.9'],
  ['VIP | 192.0.2.11 | |', 'left setting VIP: node-address'],
  ['Pod网段 | 10.200.0.0/16', 'podSubnet: 10.200.0.0/16'],
  ['网络插件 | Calico', 'cni: calico'],
  ['合计 | 2 台', 'left line 4: not-understood'],
  [header, 'left line 4: not-understood'],
])('recognises a row that is not a node: %s', (row, line) => {
  expect(read(header, ...nodes, row)).toEqual([...nodeLines, line]);
});

test('reads a VIP from its own column, or from a list without a header', () => {
  expect(read('主机名 | IP | VIP', 'master1 | 192.0.2.11 | 192.0.2.10', 'master2 | 192.0.2.12 | 192.0.2.10').at(-1)).toBe(
    'endpointAddress: 192.0.2.10',
  );
  expect(summarizeImport('192.0.2.11 master1\n192.0.2.10 k8s-vip').slice(1)).toEqual([
    'master1 master address=192.0.2.11',
    'endpointAddress: 192.0.2.10',
  ]);
});

test('a remark that most rows share, such as "ansible", does not exclude those rows from the nodes', () => {
  expect(read('name | ip | made by', 'a | 192.0.2.11 | ansible', 'b | 192.0.2.12 | ansible')).toEqual([
    'a worker address=192.0.2.11',
    'b worker address=192.0.2.12',
  ]);
});

test('reads host names in the role column as both names and roles', () => {
  expect(read('角色 | IP地址', 'k8s-master01 | 192.0.2.11', 'k8s-node01 | 192.0.2.21', 'agent2 | 192.0.2.22')).toEqual([
    'k8s-master01 master address=192.0.2.11',
    'k8s-node01 worker address=192.0.2.21',
    'agent2 worker address=192.0.2.22',
  ]);
});

test('expands a row with ranges into several nodes', () => {
  expect(read('主机名 | IP | 说明', 'cp01 ~ 02 | 192.0.2.11 ~ 12 | master节点 * 2')).toEqual([
    'cp01 master address=192.0.2.11',
    'cp02 master address=192.0.2.12',
  ]);
});

test.each(['2222.0', '2222,00', '2,222', '2.222', '2.222E+03', "'2222"])(
  'accepts a port that a spreadsheet formats as %s',
  (port) => {
    expect(summarizeImport(`name;address;port;role\nm1;192.0.2.11;22.0;master\nw1;192.0.2.21;${port};worker`).slice(1)).toEqual([
      'm1 master address=192.0.2.11',
      'w1 worker address=192.0.2.21 port=2222',
    ]);
  },
);

test('rejects a fractional port, and strips ANSI colours', () => {
  expect(summarizeImport('name,ip,port\nm1,192.0.2.11,22.5')).toContain('import.value 2 22.5 port');
  expect(summarizeImport('m1 192.0.2.11 \u001b[32mmaster\u001b[0m').slice(1)).toEqual(['m1 master address=192.0.2.11']);
});
