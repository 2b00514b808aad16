import { expect, test } from 'vitest';
import type { ClusterSpec } from '../cluster-spec.ts';
import { ipv6Networks } from '../dual-stack.ts';
import { exampleSpec } from '../example.ts';
import { parseSpec } from '../parse.ts';
import { type Draft, draft, emptyDraft, emptyNode, type NodeDraft } from './draft.ts';
import { defaultIpv6Networks, withDualStack, withNodeAddressV6 } from './dual-stack.ts';
import { specToDraft } from './from-spec.ts';
import { draftToSpec } from './to-spec.ts';

const master: NodeDraft = { ...emptyNode('a'), name: 'm1', address: '10.0.0.11', roles: 'master' };
const worker: NodeDraft = { ...emptyNode('b'), name: 'w1', address: '10.0.0.21' };
const ipv4Only: Draft = {
  ...emptyDraft('prod'),
  kubernetes: '1.34.4',
  endpoint: { ...emptyDraft('').endpoint, address: '10.0.0.5' },
  nodes: [master, worker],
};
const dualStack = withDualStack(ipv4Only, true);
const rows = (first: string, second = ''): Pick<Draft, 'nodes'> => ({
  nodes: [withNodeAddressV6(master, first), withNodeAddressV6(worker, second)],
});

function specFrom(input: Draft): ClusterSpec {
  const result = draftToSpec(draft.parse(input));
  return 'spec' in result ? result.spec : expect.unreachable(JSON.stringify(result.problems));
}

function problemsWithFields(input: Draft): string[][] {
  const result = draftToSpec(input);
  return ('problems' in result ? result.problems : []).map(({ problem, locations }) => [
    problem.code,
    ...locations.map(({ node, field }) => (node === undefined ? field : `${node}/${field}`)),
  ]);
}

test('a draft without dual stack has no key that earlier releases lack', () => {
  expect(withDualStack(dualStack, false)).toStrictEqual(ipv4Only);
  expect(withNodeAddressV6(withNodeAddressV6(master, 'fd00::11'), '')).toStrictEqual(master);
  expect(JSON.stringify(specToDraft(specFrom(ipv4Only)))).not.toMatch(/DualStack|V6/);
});

test('turning dual stack off ignores the IPv6 input, and turning it on again restores it', () => {
  const typed: Draft = { ...dualStack, networkPodSubnetV6: 'fd00:1::/56', networkServiceSubnetV6: 'oops', ...rows('fd00::11') };
  const off = withDualStack(typed, false);
  expect(specFrom(off)).toEqual(specFrom(ipv4Only));
  expect(withDualStack(off, true)).toEqual(typed);
});

test('all IPv6 settings round-trip through their own fields, and input of a Chinese input method is understood', () => {
  const spec = specFrom({
    ...dualStack,
    networkPodSubnetV6: 'ＦＤ００：1：： ／ 56',
    networkServiceSubnetV6: 'FD00:2:0::/112',
    addressPool: '10.0.0.200-10.0.0.220，fd00：：200 ～ fd00：：220',
    ...rows(' FD00：：11'),
  });
  expect(spec).toMatchObject({
    network: { dualStack: true, podSubnetV6: 'fd00:1::/56', serviceSubnetV6: 'fd00:2::/112' },
    nodes: [{ nodeAddressV6: 'fd00::11' }, {}],
    applications: [{ addresses: ['10.0.0.200-10.0.0.220', 'fd00::200-fd00::220'] }],
  });
  const reopened = specToDraft(spec);
  expect([reopened.more, ...reopened.nodes.map(({ more }) => more)]).toEqual(['', undefined, undefined]);
  expect(specFrom(reopened)).toEqual(spec);
});

test('a spec with `dualStack: false` round-trips, and the switch can still turn it on', () => {
  const spec = specFrom({ ...ipv4Only, more: 'network: { dualStack: false }' });
  expect(specFrom(specToDraft(spec))).toEqual(spec);
  expect(specFrom(withDualStack(specToDraft(spec), true)).network.dualStack).toBe(true);
});

test.each<[Partial<Draft>, string[]]>([
  [{ podNetwork: 'canal' }, ['spec.dual-stack-cni', 'networkDualStack']],
  [{ networkPodSubnetV6: '10.0.0.0/8' }, ['spec.value', 'networkPodSubnetV6']],
  [{ networkServiceSubnetV6: 'fd00::/64' }, ['spec.network-size', 'networkServiceSubnetV6']],
  [
    { networkPodSubnetV6: 'fd00::/56', networkServiceSubnetV6: 'fd00::/112' },
    ['spec.networks-overlap', 'networkPodSubnetV6', 'networkServiceSubnetV6'],
  ],
  [rows('', 'fe80::1'), ['spec.value', 'b/nodeAddressV6']],
  [rows('fd00::11', 'FD00:0::11'), ['spec.duplicate', 'a/nodeAddressV6', 'b/nodeAddressV6']],
  [
    { networkPodSubnetV6: 'fd00::/56', ...rows('fd00::11') },
    ['spec.address-in-network', 'a/nodeAddressV6', 'networkPodSubnetV6'],
  ],
  [{ addressPool: 'fd00::10-fd00::20', ...rows('fd00::11') }, ['spec.pool-taken', 'addressPool']],
  [{ addressPool: 'fd00::10-fd00::20', networkDualStack: undefined }, ['spec.dual-stack-off', 'addressPool']],
])('the problem of %j is at its fields', (change, expected) => {
  expect(problemsWithFields({ ...dualStack, ...change })).toEqual([expected]);
});

test('the default CIDRs are those of the spec, also while other fields are invalid', () => {
  const resized: Draft = { ...dualStack, network: { ...dualStack.network, podSubnet: '10.128.0.0/12' } };
  const invalid: Draft = { ...resized, kubernetes: '', networkPodSubnetV6: 'fd', addressPool: '' };
  expect(defaultIpv6Networks(invalid)).toEqual(ipv6Networks(specFrom(resized)));
  expect(defaultIpv6Networks(emptyDraft(''))).toBeDefined();
});

test('the default CIDRs of a deployed cluster are the recorded ones, also after a move', () => {
  const recorded = specFrom({ ...dualStack, networkPodSubnetV6: 'fd00:1::/56', networkServiceSubnetV6: 'fd00:2::/112' });
  const moved: Draft = { ...dualStack, endpoint: { ...dualStack.endpoint, address: '10.0.0.6' } };
  expect(defaultIpv6Networks(moved, recorded)).toEqual({ podSubnet: 'fd00:1::/56', serviceSubnet: 'fd00:2::/112' });
});

test('the example spec is dual-stack once its comment sign is removed', () => {
  expect(parseSpec(exampleSpec('three-in-one').replace('# dualStack', 'dualStack'))).toMatchObject({
    spec: { network: { dualStack: true } },
  });
});
