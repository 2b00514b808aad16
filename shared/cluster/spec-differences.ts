import { usualRuntime } from '../components/chosen.ts';
import type { ClusterSpec, NodeSpec } from '../spec/cluster-spec.ts';
import { resolveNode } from '../spec/resolve.ts';
import { endpointHostAddresses, endpointHostsKey } from '../spec/endpoint-hosts.ts';

/** A setting with different values in two specs: its path, and both values as JSON; undefined where there is none. */
export interface Difference {
  /** Such as `network.nodePorts` or `nodes.m1.labels.tier`. */
  readonly path: string;
  /** The node that it belongs to, by its name. */
  readonly node: string | undefined;
  readonly was: string | undefined;
  readonly wanted: string | undefined;
}

/**
 * The differences between two complete specs, setting by setting. Nodes are compared by name, with the cluster's settings applied
 * to them: `storage.root` of the cluster and `storage.etcd` of a node may mean the same path. So neither the order of rows
 * matters, nor where a setting is written.
 * @param nodes the names of the nodes to compare; they are in both specs
 */
export function differencesOf(was: ClusterSpec, wanted: ClusterSpec, nodes: readonly string[]): Difference[] {
  const before = settingsOf(was);
  const after = settingsOf(wanted);
  return [
    ...compared(before, after, undefined, ''),
    ...nodes.flatMap((name) => {
      const [old, now] = [was, wanted].map((spec) => spec.nodes.find((node) => node.name === name));
      if (old === undefined || now === undefined) return [];
      return compared(nodeSettings(was, old), nodeSettings(wanted, now), name, `nodes.${name}.`);
    }),
  ];
}

/** All settings that are not about one node. `access` and `storage` are compared with the nodes, and endpoint hosts by their addresses. */
const settingsOf = (spec: ClusterSpec): object => ({
  ...without({ runtime: usualRuntime, ...spec }, ['nodes', 'access', 'storage']),
  [endpointHostsKey]: spec[endpointHostsKey] && endpointHostAddresses(spec).toSorted(),
});

/** A node with the cluster's settings applied. Its roles say whether it is a master or a worker. */
const nodeSettings = (spec: ClusterSpec, node: NodeSpec): object => ({
  ...without(resolveNode(spec, node), ['name', 'master', 'worker', 'layout']),
  roles: [...node.roles].sort(),
});

const without = (value: object, keys: readonly string[]): object =>
  Object.fromEntries(Object.entries(value).filter(([key]) => !keys.includes(key)));

function compared(was: object, wanted: object, node: string | undefined, prefix: string): Difference[] {
  const before = new Map(leaves(was, ''));
  const after = new Map(leaves(wanted, ''));
  return [...new Set([...before.keys(), ...after.keys()])]
    .filter((path) => before.get(path) !== after.get(path))
    .map((path) => ({ path: `${prefix}${path}`, node, was: before.get(path), wanted: after.get(path) }));
}

/** Every single value by its path. A list counts as one value, because its items have no names. Empty objects are ignored. */
function leaves(value: unknown, path: string): (readonly [string, string])[] {
  if (value === undefined) return [];
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return [[path, JSON.stringify(value)]];
  return Object.entries(value).flatMap(([key, inner]) => leaves(inner, path === '' ? key : `${path}.${key}`));
}
