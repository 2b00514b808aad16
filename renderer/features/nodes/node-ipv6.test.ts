import { expect, test } from 'vitest';
import { findDefaultIpv6 } from './node-ipv6.ts';

type Facts = NonNullable<Parameters<typeof findDefaultIpv6>[1]>;

const cards: Facts['cards'] = [
  { name: 'eth0', mac: '', mtu: 1500, up: true, addresses: [{ address: '10.0.0.11', prefix: 24 }] },
  { name: 'eth1', mac: '', mtu: 1500, up: true, addresses: [{ address: '10.1.0.11', prefix: 24 }] },
];
const facts: Facts = {
  cards,
  ipv6: { disabled: [], advertisedRoutes: [], addresses: [{ nic: 'eth1', address: 'fd00::11', prefix: 64, dynamic: false }] },
};
const node = { address: '10.0.0.11', nodeAddress: '' };

test('the address is detected on the NIC of the node IP, however that was typed', () => {
  expect(findDefaultIpv6(node, facts, undefined)).toEqual({ source: 'none' });
  expect(findDefaultIpv6({ ...node, nodeAddress: '１０。1.0.11 ' }, facts, undefined)).toEqual({
    source: 'detected',
    address: 'fd00::11',
  });
});

test('a host that was not probed for IPv6 is not said to have no address', () => {
  expect(findDefaultIpv6(node, undefined, undefined)).toEqual({ source: 'unknown' });
  expect(findDefaultIpv6(node, { cards }, undefined)).toEqual({ source: 'unknown' });
});

test('a deployed node keeps its recorded address', () => {
  expect(findDefaultIpv6({ ...node, nodeAddress: '10.1.0.11' }, facts, 'fd00::99')).toEqual({
    source: 'recorded',
    address: 'fd00::99',
  });
});
