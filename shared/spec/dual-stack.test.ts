import { describe, expect, test } from 'vitest';
import { buildTestSpec } from '../../test/fixtures/site.ts';
import { overlaps } from '../model/cidr.ts';
import { clusterSpec } from './cluster-spec.ts';
import { generateIpv6Networks } from './dual-stack.ts';
import { validateSpec } from './rules.ts';

const base = buildTestSpec();
const specWith = (network: object, addresses: readonly string[] = [], more: object = {}) =>
  clusterSpec.parse({
    ...base,
    network: { ...base.network, dualStack: true, ...network },
    nodes: base.nodes.map((node, i) => ({ ...node, nodeAddressV6: addresses[i] })),
    ...more,
  });
const codes = (...args: Parameters<typeof specWith>) => validateSpec(specWith(...args)).map(({ code }) => code);
const pool = (range: string) => ({ applications: [{ kind: 'metallb', addresses: [range] }] });

describe('generated CIDRs', () => {
  test('are unique local, the same each time, and different for neighbouring clusters', () => {
    const all = Array.from({ length: 200 }, (_, i) => generateIpv6Networks({ ...base, name: `cluster-${i}` }));
    expect(new Set(all.map(({ podSubnet }) => podSubnet)).size).toBe(200);
    for (const { podSubnet } of all) expect(podSubnet).toMatch(/^fd[\da-f]{2}:.*::\/56$/);
    expect(generateIpv6Networks({ ...base, name: 'cluster-0' })).toEqual(all[0]);
  });

  test.each([8, 12, 16, 22])('are valid beside an IPv4 pod CIDR of /%i', (prefix) => {
    const network = { podSubnet: `100.0.0.0/${prefix}` };
    const { podSubnet, serviceSubnet } = generateIpv6Networks(specWith(network));
    expect(overlaps(podSubnet, serviceSubnet)).toBe(false);
    expect(codes({ ...network, podSubnetV6: podSubnet, serviceSubnetV6: serviceSubnet })).toEqual([]);
  });
});

test.each<[string, Parameters<typeof specWith>, string[]]>([
  ['the switch alone', [{}], []],
  ['Calico', [{ plugin: { kind: 'calico' } }], []],
  ['Canal', [{ plugin: { kind: 'canal' } }], ['spec.dual-stack-cni']],
  ['a pod CIDR with more than 2^16 nodes', [{ podSubnetV6: 'fd00::/47' }], ['spec.network-size']],
  ['a pod CIDR for two of four nodes', [{ podSubnetV6: 'fd00::/63' }], ['spec.network-size']],
  ['a /64 for Services', [{ serviceSubnetV6: 'fd00::/64' }], ['spec.network-size']],
  ['Services inside the pod CIDR', [{ podSubnetV6: 'fd00::/56', serviceSubnetV6: 'fd00::/112' }], ['spec.networks-overlap']],
  ['a node inside the pod CIDR', [{ podSubnetV6: 'fd00::/56' }, ['fd00::11']], ['spec.address-in-network']],
  ['one address in two spellings', [{}, ['fd00::11', 'FD00:0::0011']], ['spec.duplicate']],
  ['an IPv6 pool', [{}, ['fd00::11'], pool('fd00::100-fd00::110')], []],
  ['a pool with a node in it', [{}, ['fd00::11'], pool('fd00::/120')], ['spec.pool-taken']],
  ['a pool in the Service CIDR', [{ serviceSubnetV6: 'fd00::/112' }, [], pool('fd00::/120')], ['spec.pool-taken']],
  [
    'IPv6 settings without the switch',
    [{ dualStack: false, podSubnetV6: 'fd00:1::/56' }, ['fd00::11'], pool('fd00:2::/120')],
    ['spec.dual-stack-off', 'spec.dual-stack-off', 'spec.dual-stack-off'],
  ],
])('%s', (_, args, expected) => {
  expect(codes(...args)).toEqual(expected);
});
