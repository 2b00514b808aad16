import { z } from 'zod';
import type { PracticeCluster } from '../cluster/cluster.ts';
import { Etcd } from '../cluster/etcd.ts';
import { savedStore, savedStoreOf, storeOf } from '../cluster/saved-store.ts';

const hex = z.string().regex(/^[0-9a-f]{1,16}$/);

/** An etcd with its data. */
export const savedEtcd = z.strictObject({
  key: z.string(),
  id: hex,
  token: z.string(),
  born: z.array(hex),
  served: z.boolean(),
  leader: hex.optional(),
  term: z.number(),
  members: z.array(
    z.strictObject({
      id: hex,
      name: z.string(),
      peerUrls: z.array(z.string()),
      clientUrls: z.array(z.string()),
      learner: z.boolean(),
    }),
  ),
  ...savedStore.shape,
});
export type SavedEtcd = z.infer<typeof savedEtcd>;

/** Every etcd of the practice hosts, in the saved format. */
export const savedEtcdsOf = ({ etcds }: PracticeCluster) =>
  [...etcds.values()].map((etcd) => ({
    key: etcd.key,
    id: etcd.id,
    token: etcd.token,
    born: [...etcd.born],
    served: etcd.served,
    ...(etcd.leader === undefined ? {} : { leader: etcd.leader }),
    term: etcd.term,
    members: etcd.members.map((member) => ({ ...member, peerUrls: [...member.peerUrls], clientUrls: [...member.clientUrls] })),
    ...savedStoreOf(etcd.store),
  }));

/** Restores a saved etcd. */
export function restoreEtcd(cluster: PracticeCluster, saved: SavedEtcd): void {
  cluster.etcds.set(saved.key, new Etcd(saved, saved.members, storeOf(saved)));
}
