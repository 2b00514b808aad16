import { z } from 'zod';
import { address, hostname, path } from './scalars.ts';

/** The paths of a node's data. */
export const nodeStorage = z.strictObject({ etcd: path, containerd: path, kubelet: path, logs: path });

/**
 * The identity of a node, recorded at its first apply. From then on it is the only source of the node's names in configuration
 * files and certificates. A later change of the host name is reported, never adopted.
 */
const storedIdentity = z.strictObject({
  /** The node's name in the spec. */
  name: hostname,
  /** The name of its Kubernetes node and of its etcd member. */
  hostname,
  nodeAddress: address,
  master: z.boolean(),
  /** Whether it runs a member. Records up to v3 do not say: there, every master does. */
  etcd: z.boolean().optional(),
  storage: nodeStorage,
  /** The host's /etc/machine-id at the first apply; if it changes, the disk was replaced or the system reinstalled. */
  machineId: z.string().max(4096).optional(),
  /** Whether a run with this node has succeeded. */
  joined: z.boolean(),
  /** When the first successful run ended, in ms since the epoch; absent in records of earlier versions. */
  joinedAt: z.int().optional(),
});
export const nodeIdentity = storedIdentity.transform((node) => ({ ...node, etcd: node.etcd ?? node.master }));
export type NodeIdentity = z.infer<typeof nodeIdentity>;
