import { clusterSpec, type ClusterSpec } from '../spec/cluster-spec.ts';
import { resolveNode, withHostname, type Cluster, type NamedNode } from '../spec/resolve.ts';
import type { ComponentNode } from '../components/component.ts';
import { merge, type JsonObject } from '../model/merge.ts';

type SampleNode = NamedNode & ComponentNode;

/** A cluster for the templates' tests: three masters and a worker, on two NICs each, with optional overrides of the spec. */
export interface Sample extends Cluster {
  readonly spec: ClusterSpec;
  readonly cluster: string;
  readonly nodes: readonly SampleNode[];
  readonly masters: readonly SampleNode[];
  readonly first: SampleNode;
  readonly second: SampleNode;
  readonly worker: SampleNode;
}

export function sampleCluster(overrides: JsonObject = {}): Sample {
  const node = (name: string, last: number, role: string) => {
    return { name, address: `192.168.2.${last}`, nodeAddress: `10.0.0.${last}`, roles: [role] };
  };
  const minimal: JsonObject = {
    apiVersion: 'barque/v1',
    kind: 'Cluster',
    kubernetes: { version: '1.34.4' },
    endpoint: { kind: 'keepalived', address: '10.0.0.5' },
    access: { auth: { kind: 'agent' } },
    nodes: [node('m1', 11, 'master'), node('m2', 12, 'master'), node('m3', 13, 'master'), node('w1', 21, 'worker')],
  };
  const spec = clusterSpec.parse(merge(minimal, overrides));
  const nodes = spec.nodes.map((nodeSpec) => ({
    ...withHostname(resolveNode(spec, nodeSpec), `${nodeSpec.name}.site`),
    nic: { name: 'eth1' },
    prefix: 24,
    facts: { arch: spec.arch, kernel: '6.1.0', os: { id: 'debian', version: '12' } },
  }));
  const masters = nodes.filter((nodeSpec) => nodeSpec.master);
  const [first, second] = masters;
  const worker = nodes.at(-1);
  if (!first || !second || !worker) throw new Error('the sample has two masters and a worker at least');
  return { spec, cluster: '7f1c0e52', nodes, masters, first, second, worker };
}
