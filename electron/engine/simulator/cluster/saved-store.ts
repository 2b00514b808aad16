import { z } from 'zod';
import { kubeObjectSchema, KubeStore } from './kube-store.ts';

/** Everything that Kubernetes has stored in an etcd, as JSON: in the saved state of simulated hosts, and in snapshots. */
export const savedStore = z.strictObject({
  revision: z.number(),
  nodes: z.array(
    z.strictObject({
      name: z.string(),
      uid: z.string(),
      machine: z.string(),
      registered: z.number(),
      controlPlane: z.boolean(),
      version: z.string(),
      labels: z.record(z.string(), z.string()),
      taints: z.array(z.strictObject({ key: z.string(), value: z.string().optional(), effect: z.string() })),
    }),
  ),
  objects: z.array(z.strictObject({ object: kubeObjectSchema, uid: z.string(), since: z.number() })),
  /** The simulated database usage (`KubeStore.spaceUsage`, under its stored name), which only tests set. */
  filling: z
    .strictObject({
      live: z.number(),
      history: z.number(),
      free: z.number(),
      defragmented: z.array(z.string()),
      nospace: z.string().optional(),
    })
    .optional(),
});
export type SavedStore = z.infer<typeof savedStore>;

export const serializeStore = (store: KubeStore) => ({
  revision: store.revision,
  nodes: [...store.nodes.values()].map(({ annotations: _annotations, drained: _drained, ...node }) => ({
    ...node,
    labels: { ...node.labels },
    taints: [...node.taints],
  })),
  objects: [...store.objects],
  ...(store.spaceUsage && { filling: store.spaceUsage }),
});

/** Restores a store from its saved form. */
export function deserializeStore({ revision, nodes, objects, filling: spaceUsage }: SavedStore): KubeStore {
  const store = new KubeStore(revision);
  store.spaceUsage = spaceUsage;
  for (const node of nodes) store.restoreNode(node);
  for (const stored of objects) store.restore(stored);
  return store;
}
