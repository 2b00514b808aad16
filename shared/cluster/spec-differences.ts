import { defaultRuntime } from '../components/chosen.ts';
import type { ClusterSpec, NodeSpec } from '../spec/cluster-spec.ts';
import { withExplicitSwitches } from '../spec/protections.ts';
import { resolveNode } from '../spec/resolve.ts';
import { endpointHostAddresses, endpointHostsKey } from '../spec/endpoint-hosts.ts';

/** A setting with different values in two specs: its path, and both values as JSON; undefined where there is none. */
export interface Difference {
  /** Such as `network.nodePorts` or `nodes.m1.labels.tier`. */
  readonly path: string;
  /** The name of the node that the setting belongs to; undefined for a cluster-wide setting. */
  readonly node: string | undefined;
  readonly was: string | undefined;
  readonly wanted: string | undefined;
}

/**
 * The differences between two complete specs, setting by setting. Nodes are compared by name, with the cluster's settings applied
 * to them: `storage.root` of the cluster and `storage.etcd` of a node may mean the same path. So neither the order of nodes
 * matters, nor where a setting is written.
 * @param nodes the names of the nodes to compare; they are in both specs
 */
export function diffSpecs(was: ClusterSpec, wanted: ClusterSpec, nodes: readonly string[]): Difference[] {
  const before = clusterSettings(was);
  const after = clusterSettings(wanted);
  return [
    ...diffSettings(before, after, undefined, ''),
    ...nodes.flatMap((name) => {
      const [old, now] = [was, wanted].map((spec) => spec.nodes.find((node) => node.name === name));
      if (old === undefined || now === undefined) return [];
      return diffSettings(nodeSettings(was, old), nodeSettings(wanted, now), name, `nodes.${name}.`);
    }),
  ];
}

/**
 * The cluster-wide settings. `access` and `storage` are left out, because they are compared per node. Endpoint hosts (dedicated
 * load balancers) are compared only by their addresses, and switches by their effect: earlier releases recorded no `false`.
 */
const clusterSettings = (spec: ClusterSpec): object => ({
  ...omit({ runtime: defaultRuntime, ...withExplicitSwitches(spec) }, ['nodes', 'access', 'storage']),
  backup: spec.backup || undefined,
  [endpointHostsKey]: spec[endpointHostsKey] && endpointHostAddresses(spec).toSorted(),
});

/** A node with the cluster's settings applied. Its roles say whether it is a master or a worker. */
const nodeSettings = (spec: ClusterSpec, node: NodeSpec): object => ({
  ...omit(resolveNode(spec, node), ['name', 'master', 'etcd', 'worker', 'layout']),
  // a master's member is compared with the record, since it depends on the other nodes
  roles: node.roles.filter((role) => role !== 'etcd' || !node.roles.includes('master')).sort(),
});

const omit = (value: object, keys: readonly string[]): object =>
  Object.fromEntries(Object.entries(value).filter(([key]) => !keys.includes(key)));

function diffSettings(was: object, wanted: object, node: string | undefined, prefix: string): Difference[] {
  const before = new Map(flatten(was, ''));
  const after = new Map(flatten(wanted, ''));
  return [...new Set([...before.keys(), ...after.keys()])]
    .filter((path) => before.get(path) !== after.get(path))
    .map((path) => ({ path: `${prefix}${path}`, node, was: before.get(path), wanted: after.get(path) }));
}

/**
 * Flattens a value into pairs of path and JSON. A list counts as one value, because its items have no names. Empty objects are
 * ignored.
 */
function flatten(value: unknown, path: string): (readonly [string, string])[] {
  if (value === undefined) return [];
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return [[path, JSON.stringify(value)]];
  return Object.entries(value).flatMap(([key, inner]) => flatten(inner, path === '' ? key : `${path}.${key}`));
}
