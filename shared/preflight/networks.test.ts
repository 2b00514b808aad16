import { describe, expect, test } from 'vitest';
import { buildNic, runCheckSummary, runCheckParams } from '../../test/fixtures/findings.ts';
import { clusterUid, buildTestSpec } from '../../test/fixtures/site.ts';
import { networks } from './networks.ts';

const eth0 = buildNic('eth0', '10.0.0.11');
const { network } = buildTestSpec();

describe("overlaps with the hosts' networks", () => {
  test("reports a pod subnet that contains a node's subnet", () => {
    const spec = { network: { ...network, podSubnet: '10.0.0.0/8' } };
    expect(runCheckSummary(networks, { workers: 0, masters: 1, spec })).toEqual(['blocker m1 check.network-overlap']);
    expect(runCheckParams(networks, { workers: 0, masters: 1, spec })).toEqual([
      { which: 'podSubnet', network: '10.0.0.0/8', card: 'eth0', address: '10.0.0.0/24' },
    ]);
  });

  test('reports a service subnet that contains the subnet of a second NIC', () => {
    const facts = { w1: { cards: [buildNic('eth0', '10.1.0.2'), buildNic('eth1', '10.100.3.4')] } };
    expect(runCheckParams(networks, { facts })).toEqual([
      { which: 'serviceSubnet', network: '10.96.0.0/12', card: 'eth1', address: '10.100.3.0/24' },
    ]);
  });

  test('ignores only the interfaces that this cluster created on its nodes', () => {
    const clusterNics = [
      eth0,
      buildNic('cni0', '10.244.0.1'),
      buildNic('flannel.1', '10.244.0.0', 32),
      buildNic('kube-ipvs0', '10.96.0.1', 32),
    ];
    expect(runCheckSummary(networks, { facts: { m1: { cluster: clusterUid, cards: clusterNics } } })).toEqual([]);
    expect(runCheckSummary(networks, { facts: { m1: { cards: clusterNics } } })).toHaveLength(3);
    // a physical NIC is a conflict on an existing node, too
    expect(
      runCheckSummary(networks, { facts: { m1: { cluster: clusterUid, cards: [eth0, buildNic('eth1', '10.244.9.9')] } } }),
    ).toHaveLength(1);
  });
});
