import { z } from 'zod';
import type { ClusterSpec } from '../spec/cluster-spec.ts';
import { ipv6Networks } from '../spec/dual-stack.ts';
import { resolveStorage } from '../spec/resolve.ts';
import { findChangePolicy, mutableSettings, isMutableSetting } from './mutability.ts';
import { changedSettings, type Scope } from './changes.ts';
import { withFrozenDefaults } from './frozen-defaults.ts';
import { type ClusterRecord, listJoiningNodes } from './record.ts';

/** One difference between the desired spec and the cluster. */
export const pendingChange = z.discriminatedUnion('kind', [
  z.strictObject({ kind: z.literal('add-node'), node: z.string(), address: z.string(), roles: z.array(z.string()) }),
  /** A node was deleted from the spec. An apply refuses that: only `node remove` removes nodes. */
  z.strictObject({ kind: z.literal('missing-row'), node: z.string() }),
  z.strictObject({
    kind: z.literal('setting'),
    path: z.string().describe('in the spec, or in the row of `node`'),
    node: z.string().optional(),
    was: z.string().optional().describe('JSON; absent if it was not set'),
    wanted: z.string().optional(),
    applicable: z.boolean().describe('whether an apply can change it'),
  }),
]);
export type PendingChange = z.infer<typeof pendingChange>;

/**
 * The changes that applying this spec would request. Logins and SSH addresses take effect at once, so they are never pending.
 * Pure.
 */
export function pendingChanges(desiredSpec: ClusterSpec, record: ClusterRecord): PendingChange[] {
  const spec = withFrozenDefaults(desiredSpec, record);
  const joining = new Set(listJoiningNodes(spec, record));
  const specNodeNames = new Set(spec.nodes.map(({ name }) => name));
  return [
    ...spec.nodes
      .filter(({ name }) => joining.has(name))
      .map(({ name, address, nodeAddress = address, roles }): PendingChange => ({
        kind: 'add-node',
        node: name,
        address: nodeAddress,
        roles,
      })),
    ...record.nodes
      .filter(({ name, joined }) => joined && !specNodeNames.has(name))
      .map(({ name }): PendingChange => ({ kind: 'missing-row', node: name })),
    ...changedSettings(spec, record).flatMap((difference): PendingChange[] => {
      const { path, node, was, wanted: value } = difference;
      const mutability = findChangePolicy(difference);
      const affectsNoExistingNode = mutability === 'operators-own';
      if (affectsNoExistingNode) return [];
      const relativePath = node === undefined ? path : path.slice(`nodes.${node}.`.length);
      return [{ kind: 'setting', path: relativePath, node, was, wanted: value, applicable: isMutableSetting(mutability) }];
    }),
  ];
}

/**
 * The scope of an apply (the joining nodes and the changed settings), derived from the workspace's cluster record alone. For
 * preflight checks that run before the cluster is queried.
 */
export function expectedScope(spec: ClusterSpec, record: ClusterRecord): Scope {
  const changed = new Set(changedSettings(spec, record).map(findChangePolicy));
  const none = new Set<never>();
  const settings = new Set(mutableSettings.filter((setting) => changed.has(setting)));
  return {
    kind: 'reconcile',
    joining: new Set(listJoiningNodes(spec, record)),
    settings,
    startedMembers: none,
    brokenMasters: none,
    skippedSteps: none,
  };
}

export const permanentSetting = z.strictObject({ path: z.string(), value: z.string().describe('JSON') });
export type PermanentSetting = z.infer<typeof permanentSetting>;

/** The main settings that no apply can change once the cluster is deployed. */
export function permanentSettings(spec: ClusterSpec): PermanentSetting[] {
  const { endpoint, network, etcd, certificates } = spec;
  const storage = resolveStorage(spec);
  const ipv6 = ipv6Networks(spec);
  return Object.entries({
    'endpoint.kind': endpoint.kind,
    'endpoint.address': endpoint.address,
    'endpoint.port': endpoint.port,
    'network.plugin.kind': network.plugin.kind,
    'network.podSubnet': network.podSubnet,
    'network.serviceSubnet': network.serviceSubnet,
    ...(ipv6 && { 'network.podSubnetV6': ipv6.podSubnet, 'network.serviceSubnetV6': ipv6.serviceSubnet }),
    'network.dnsDomain': network.dnsDomain,
    'etcd.topology': etcd.topology,
    'storage.etcd': storage.etcd,
    'storage.containerd': storage.containerd,
    'storage.kubelet': storage.kubelet,
    'certificates.algorithm': certificates.algorithm,
    'certificates.validity.authorities': certificates.validity.authorities,
  })
    .filter(([path]) => !isMutableSetting(findChangePolicy({ path, node: undefined })))
    .map(([path, value]) => ({ path, value: JSON.stringify(value) }));
}
