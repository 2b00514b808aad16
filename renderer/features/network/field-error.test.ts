import { expect, test } from 'vitest';
import { emptyDraft, emptyNode, noRegistry, type Draft } from '../../../shared/spec/draft/draft.ts';
import { draftToSpec } from '../../../shared/spec/draft/to-spec.ts';
import { problem } from '../../../shared/problems/problem.ts';
import { formatExpected } from '../../components/format-expected.ts';
import { groupProblemsByField } from '../nodes/field-problems.ts';
import { fieldError, isMissing } from './field-error.ts';

const empty = emptyDraft('prod');
const draft: Draft = {
  ...empty,
  kubernetes: '1.34.4',
  endpoint: { ...empty.endpoint, address: '10.0.0.5' },
  nodes: [{ ...emptyNode('a'), name: 'm1', address: '10.0.0.11', roles: 'master' }],
};
const endpoint = (change: Readonly<Record<string, string>>) => ({ ...draft, endpoint: { ...draft.endpoint, ...change } });
const network = (change: Readonly<Record<string, string>>) => ({ ...draft, network: { ...draft.network, ...change } });
const storage = (change: Partial<Draft['storage']>) => ({ ...draft, storage: { ...draft.storage, ...change } });
const certificates = (change: Partial<NonNullable<Draft['certificates']>>) => ({
  ...draft,
  certificates: { algorithm: '', authorities: '', leaves: '', ...change },
});
const servers = (value: string): Draft => ({ ...draft, time: { source: 'servers', servers: value } });
const dualStack = (change: Partial<Draft>): Draft => ({ ...draft, networkDualStack: true, ...change });
const ipv6Nodes = (...addresses: readonly string[]): Draft['nodes'] =>
  addresses.map((nodeAddressV6, i) => ({
    ...emptyNode(`n${i}`),
    name: `m${i}`,
    address: `10.0.0.1${i}`,
    roles: 'master',
    nodeAddressV6,
  }));
const validate = (edited: Draft) => {
  const result = draftToSpec(edited);
  return groupProblemsByField('problems' in result ? result.problems : []);
};

test.each<[string, Draft, string, string]>([
  ['endpoint.address', endpoint({ address: '10.0.0.5：6443' }), 'Remove “:6443”', '请去掉“:6443”'],
  ['endpoint.address', endpoint({ address: 'fd00::5' }), 'must be IPv4, even with dual stack', '必须是 IPv4'],
  ['network.podSubnet', network({ podSubnet: 'fd00::/56' }), '“IPv4/IPv6 dual stack” adds', '开启“IPv4/IPv6 双栈”'],
  ['networkDualStack', dualStack({ podNetwork: 'canal' }), 'CNI plugins: Flannel, Calico', 'Flannel、Calico'],
  ['networkPodSubnetV6', dualStack({ networkPodSubnetV6: '10.244.0.0/16' }), 'takes IPv6', '应填写 IPv6'],
  ['networkPodSubnetV6', dualStack({ networkPodSubnetV6: 'FD00：：1/56' }), 'is fd00::/56', '是 fd00::/56'],
  ['networkPodSubnetV6', dualStack({ networkPodSubnetV6: 'fd00::/80' }), '/48 to /64', '/48 到 /64'],
  ['networkServiceSubnetV6', dualStack({ networkServiceSubnetV6: 'fd00::/64' }), '/108 to /124', '/108 到 /124'],
  [
    'networkServiceSubnetV6',
    dualStack({ networkPodSubnetV6: 'fd00::/56', networkServiceSubnetV6: 'fd00::/112' }),
    'overlap',
    '重叠',
  ],
  [
    'networkPodSubnetV6',
    dualStack({ networkPodSubnetV6: 'fd00::/56', nodes: ipv6Nodes('fd00::11') }),
    'fd00::11 is in this CIDR',
    'fd00::11 位于该网段内',
  ],
  ['n0/nodeAddressV6', dualStack({ nodes: ipv6Nodes('fe80::1') }), 'Link-local', '链路本地'],
  ['n1/nodeAddressV6', dualStack({ nodes: ipv6Nodes('fd00::11', 'fd00::11') }), 'Another node', '另一个节点'],
  ['addressPool', { ...draft, addressPool: 'fd00::10-fd00::20' }, 'need “IPv4/IPv6 dual stack”', '需要“IPv4/IPv6 双栈”'],
  ['endpoint.address', endpoint({ address: '10.0.0.300' }), 'four numbers from 0 to 255', '四个 0 到 255 的数字'],
  ['endpoint.address', endpoint({ address: '10.0.0. 6' }), 'An IPv4 address, such as', 'IPv4 地址，例如'],
  ['endpoint.address', endpoint({ address: '10.0.0.11' }), 'A node uses this address', '该地址属于某个节点'],
  ['endpoint.address', endpoint({ address: '10.244.0.9' }), 'This address is in 10.244.0.0/16', '位于 10.244.0.0/16 内'],
  ['endpoint.address', endpoint({ address: '127.0.0.1' }), 'This address is reserved', '任何主机都不能使用该地址'],
  ['endpoint.name', endpoint({ name: 'API.corp' }), 'Use lowercase letters', '不能使用大写字母'],
  ['endpoint.port', endpoint({ port: '0' }), '1 to 65535', '1 到 65535'],
  ['endpoint.port', endpoint({ port: '30001' }), 'The API port 30001 is in the NodePort range', 'API 端口 30001 位于 NodePort'],
  ['endpoint.port', endpoint({ port: '2379' }), 'Port 2379 is used by etcd', '端口 2379 由 etcd 使用'],
  ['endpoint.virtualRouterId', endpoint({ virtualRouterId: '256' }), '1 to 255', '1 到 255'],
  ['network.podSubnet', network({ podSubnet: '10.244.0.0' }), 'prefix length', '缺少前缀长度'],
  ['network.podSubnet', network({ podSubnet: '10.244.1.5/16' }), 'is 10.244.0.0/16', '是 10.244.0.0/16'],
  ['network.podSubnet', network({ podSubnet: '10.0.0.0/16' }), '10.0.0.5 is in this CIDR', '10.0.0.5 位于该网段内'],
  ['network.podSubnet', network({ podSubnet: '10.96.0.0/16' }), 'overlap', '重叠'],
  ['network.serviceSubnet', network({ podSubnet: '10.96.0.0/16' }), 'overlap', '重叠'],
  ['network.podSubnet', network({ podSubnet: '10.244.0.0/28' }), '/8 to /24', '/8 到 /24'],
  ['network.nodePorts', network({ nodePorts: '32767-30000' }), '30000-32767', '30000-32767'],
  ['network.nodePorts', network({ nodePorts: '10000-11000' }), 'The range includes port 10248', '范围内的端口 10248'],
  ['network.dnsDomain', network({ dnsDomain: 'a_b' }), 'letters, digits', '小写字母、数字'],
  ['storage.root', storage({ root: 'data' }), 'an absolute path', '以 / 开头'],
  ['storage.root', storage({ root: '/' }), 'not the root of the file system', '不能使用根目录'],
  ['storage.root', storage({ root: '/my data' }), 'no spaces', '不能有空格'],
  ['storage.root', storage({ root: '/tmp' }), 'data would be lost', '数据会丢失'],
  ['storage.etcd', storage({ etcd: '/var/lib' }), 'another data directory', '其他数据目录'],
  ['time.servers', servers('ntp.corp, 10.0.0.300'), '“10.0.0.300”: An IPv4 address', '“10.0.0.300”：IPv4 地址'],
  ['extraSans', { ...draft, extraSans: 'ok.corp, *.corp，b_c' }, '“*.corp”: A name may contain', '“b_c”：名称'],
  ['certificates.leaves', certificates({ leaves: '-5' }), '1 to 36500', '1 到 36500'],
  ['certificates.algorithm', { ...certificates({ algorithm: 'ecdsa-p384' }), kubernetes: '1.31.1' }, '1.34', '1.34'],
])('an invalid %s is explained in both languages, without spec paths', (fieldPath, edited, english, chinese) => {
  const [en, zh] = (['en', 'zh'] as const).map((language) => fieldError(validate(edited), fieldPath, language) ?? '');
  expect(en).toContain(english);
  expect(zh).toContain(chinese);
  expect(`${en} ${zh}`).not.toMatch(/nodes\[|network\.|endpoint\.|storage\.|undefined/);
});

test('a missing value is detected, but not shown as an error yet', () => {
  const errors = validate({ ...servers(''), registry: { ...noRegistry, kind: 'external' } });
  for (const fieldPath of ['time.servers', 'registry.address', 'registry.project']) {
    expect(fieldError(errors, fieldPath, 'en')).toBeUndefined();
    expect(isMissing(errors, fieldPath)).toBe(true);
  }
  expect(isMissing(errors, 'endpoint.address')).toBe(false);
});

test('the expected format is shown without its name or backticks', () => {
  const invalid = problem('spec.value', { path: 'nodes[0].hostname', found: '"A_b"', format: 'hostname' });
  expect(formatExpected(invalid, 'en')).toMatch(/^Lower-case letters, digits, “-” and “.”/);
  expect(formatExpected(invalid, 'zh')).toMatch(/^小写字母、数字、“-” 和 “.”/);
});
