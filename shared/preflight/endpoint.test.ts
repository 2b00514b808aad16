import { describe, expect, test } from 'vitest';
import { buildNic, runCheckSummary, runCheckParams } from '../../test/fixtures/findings.ts';
import { clusterUid } from '../../test/fixtures/site.ts';
import { endpoint } from './endpoint.ts';

const vip = '10.0.0.5';
const nic = { name: 'eth0', mac: '02:00:00:00:00:01', mtu: 1500, up: true };
const withVip = (own: string) => [
  {
    ...nic,
    addresses: [
      { address: own, prefix: 24 },
      { address: vip, prefix: 24 },
    ],
  },
];
const answers = [{ address: vip, answers: true, mac: '02:aa:00:00:00:01' }];

describe('the VIP', () => {
  test('is reported once, with the MAC, if another machine has it', () => {
    const facts = { m1: { answering: answers }, m2: { answering: answers } };
    expect(runCheckSummary(endpoint, { facts })).toEqual(['blocker m1 check.vip-taken']);
    expect(runCheckParams(endpoint, { facts })).toEqual([{ address: vip, mac: '02:aa:00:00:00:01' }]);
  });

  test('is not reported if no machine has it', () => {
    expect(runCheckSummary(endpoint, { facts: { m1: { answering: [{ address: vip, answers: false }] } } })).toEqual([]);
  });

  test('is not reported for a stale ARP entry of a host that no longer has it', () => {
    const facts = {
      m1: { cards: [{ ...nic, addresses: [] }] },
      m2: { answering: answers.map((one) => ({ ...one, mac: nic.mac, onlyArp: true as const })) },
    };
    expect(runCheckSummary(endpoint, { facts })).toEqual([]);
  });

  test("is reported if a container on one of the hosts answers with that host's MAC", () => {
    const facts = {
      m1: { cards: [{ ...nic, addresses: [] }] },
      m2: { answering: answers.map((one) => ({ ...one, mac: nic.mac })) },
    };
    expect(runCheckSummary(endpoint, { facts })).toEqual(['blocker m2 check.vip-taken']);
  });

  test('is not reported if it moves to a master of this cluster while the hosts are probed', () => {
    const mac = '02:aa:00:00:00:01';
    const facts = { m1: { answering: answers }, m2: { cluster: clusterUid, cards: [{ ...nic, mac, addresses: [] }] } };
    expect(runCheckSummary(endpoint, { facts })).toEqual([]);
  });

  test('is reported on a host that does not belong to this cluster', () => {
    expect(runCheckSummary(endpoint, { facts: { w1: { cards: withVip('10.1.0.2') } } })).toEqual([
      'blocker w1 check.vip-on-node',
    ]);
    expect(runCheckSummary(endpoint, { facts: { m2: { cluster: 'other', cards: withVip('10.0.0.12') } } })).toEqual([
      'blocker m2 check.vip-on-node',
    ]);
  });

  test('is not reported if a master of this cluster has it', () => {
    const facts = { m2: { cluster: clusterUid, cards: withVip('10.0.0.12') }, m1: { cluster: clusterUid, answering: answers } };
    expect(runCheckSummary(endpoint, { facts })).toEqual([]);
  });

  test("must be in the subnet of every master's NIC, but not of a worker's", () => {
    const nodes = { m3: { nodeAddress: '10.9.0.13' } };
    const facts = { m3: { cards: [buildNic('eth1', '10.9.0.13')] } };
    expect(runCheckSummary(endpoint, { nodes, facts })).toEqual(['blocker m3 check.vip-outside']);
    expect(runCheckParams(endpoint, { nodes, facts })).toEqual([{ address: vip, network: '10.9.0.0/24', card: 'eth1' }]);
  });

  test.each([
    ['10.0.0.0', 'network'],
    ['10.0.0.255', 'broadcast'],
    ['10.0.0.1', 'gateway'],
  ])("is reported once if its value %s is the subnet's %s address", (address, why) => {
    const spec = { endpoint: { kind: 'keepalived', address, port: 6443, virtualRouterId: 51, balancer: 'none' } } as const;
    const facts = {
      m1: { defaultRoute: { card: 'eth0', gateway: '10.0.0.1' } },
      m2: { defaultRoute: { card: 'eth0', gateway: '10.0.0.1' } },
    };
    expect(runCheckSummary(endpoint, { spec, facts })).toEqual(['blocker m1 check.vip-reserved']);
    expect(runCheckParams(endpoint, { spec, facts })).toEqual([{ address, network: '10.0.0.0/24', why }]);
  });

  test('is not checked with an external load balancer', () => {
    const spec = { endpoint: { kind: 'external', address: vip, port: 6443 } } as const;
    expect(runCheckSummary(endpoint, { spec, facts: { m1: { answering: answers, cards: withVip('10.0.0.11') } } })).toEqual([]);
  });
});
