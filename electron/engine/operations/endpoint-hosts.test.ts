import { expect, test } from 'vitest';
import { clusterSpec } from '../../../shared/spec/cluster-spec.ts';
import { withEndpointHosts } from '../../../shared/spec/endpoint-hosts.ts';
import { probeEndpointHosts } from '../cluster/endpoint-hosts.ts';
import { startPractice } from '../simulator/practice.fixture.ts';

const { signal } = new AbortController();

test('connects to and probes a load balancer host, even if only an earlier spec lists it', async () => {
  const practice = await startPractice(1, 1);
  try {
    const [master, { address, port, nodeAddress } = {}] = practice.spec.nodes;
    const current = clusterSpec.parse({ ...practice.spec, nodes: [master] });
    const endpoint = { kind: 'lvs', address: current.endpoint.address };
    const earlier = clusterSpec.parse({ ...current, endpoint, directors: [{ address, port, nodeAddress }] });
    const fleet = await practice.connect(withEndpointHosts(current, [earlier]));
    try {
      expect(fleet.unreachable).toEqual([]);
      expect(await probeEndpointHosts([current], fleet.nodes, signal)).toEqual([]);
      expect(await probeEndpointHosts([earlier], new Map(), signal)).toEqual([]);
      const [host, ...others] = await probeEndpointHosts([current, earlier], fleet.nodes, signal);
      expect(others).toEqual([]);
      // a simulated kernel has no IPVS
      expect(host).toMatchObject({ name: `lvs-${nodeAddress?.replaceAll('.', '-')}`, master: false, probeOutput: undefined });
      expect(host?.nic).toBeDefined();
    } finally {
      await fleet.close();
    }
  } finally {
    await practice.close();
  }
});
