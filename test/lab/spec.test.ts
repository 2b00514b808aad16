import { load } from 'js-yaml';
import { describe, expect, it } from 'vitest';
import { clusterSpec } from '../../shared/spec/cluster-spec.ts';
import { labSpec, labSpecYaml } from './spec.ts';
import { buildLabNodes } from './topology.ts';

const nodes = buildLabNodes({ masters: 3, workers: 1, cards: 1 });

describe("the lab's spec", () => {
  it('is valid, by default and with every option', () => {
    expect(clusterSpec.parse(load(labSpecYaml(nodes))).nodes.map((node) => [node.name, node.address, node.roles])).toEqual([
      ['m1', '10.77.0.11', ['master']],
      ['m2', '10.77.0.12', ['master']],
      ['m3', '10.77.0.13', ['master']],
      ['w1', '10.77.0.21', ['worker']],
    ]);
    const other = clusterSpec.parse(load(labSpecYaml(nodes, { as: 'root', kubernetes: '1.35.4', etcd: 'stacked' })));
    expect(other.kubernetes.version).toBe('1.35.4');
    expect(other.etcd.topology).toBe('stacked');
    expect(other.access).toEqual({ user: 'root', auth: { kind: 'key', secret: 'lab-key' }, become: { kind: 'none' } });
  });

  it('uses the second NIC for the cluster, and the first for SSH', () => {
    const spec = labSpec(buildLabNodes({ masters: 1, workers: 0, cards: 2 }), { card: 2 });
    expect(spec.nodes).toEqual([{ name: 'm1', address: '10.77.0.11', nodeAddress: '10.78.0.11', roles: ['master'] }]);
    expect(spec.endpoint).toEqual({ kind: 'keepalived', address: '10.78.0.5' });
  });

  it('disables no preflight check, and allows cgroup v1 only where a user would have to', () => {
    expect(labSpecYaml(nodes, { cgroups: 1 })).not.toContain('ignorePreflightErrors');
    expect(labSpecYaml(nodes, { cgroups: 1 })).toContain('failCgroupV1: false');
    expect(labSpecYaml(nodes, { cgroups: 2 })).not.toContain('failCgroupV1');
    expect(labSpecYaml(nodes, { cgroups: 1, kubernetes: '1.34.4' })).not.toContain('failCgroupV1');
  });

  it('has no container workarounds for virtual machines', () => {
    expect(labSpec(buildLabNodes({ masters: 1, workers: 0, cards: 1, images: { m1: 'vm' } }))).not.toHaveProperty('merge');
  });

  it('refuses a second NIC if there is none', () => {
    expect(() => labSpec(nodes, { card: 2 })).toThrow('--cards 2');
  });
});
