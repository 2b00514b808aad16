import { expect, test } from 'vitest';
import { buildNic, runCheckSummary, runCheckParams } from '../../test/fixtures/findings.ts';
import { nics } from './nics.ts';

test('a node address that no NIC has is reported with the addresses that exist (NAT)', () => {
  const facts = { m1: { cards: [buildNic('eth0', '172.16.0.4', 20)] } };
  expect(runCheckSummary(nics, { facts })).toEqual(['blocker m1 check.node-address']);
  expect(runCheckParams(nics, { facts })).toEqual([{ address: '10.0.0.11', card: '', cards: ['eth0 172.16.0.4/20'] }]);
});

test('the address may be on any NIC, unless the spec names one', () => {
  const facts = { m1: { cards: [buildNic('eth0', '172.16.0.4'), buildNic('eth1', '10.0.0.11')] } };
  expect(runCheckSummary(nics, { facts })).toEqual([]);
  expect(runCheckSummary(nics, { facts, nodes: { m1: { interface: 'eth1' } } })).toEqual([]);
  expect(runCheckSummary(nics, { facts, nodes: { m1: { interface: 'eth0' } } })).toEqual(['blocker m1 check.node-address']);
});

test('the node address is checked, not the SSH address', () => {
  const nodes = { m1: { nodeAddress: '192.168.7.1' } };
  expect(runCheckSummary(nics, { nodes })).toEqual(['blocker m1 check.node-address']);
  expect(runCheckSummary(nics, { nodes, facts: { m1: { cards: [buildNic('eth1', '192.168.7.1')] } } })).toEqual([]);
});
