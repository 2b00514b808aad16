import { createHash } from 'node:crypto';
import { type SavedStore, savedStore, savedStoreOf } from '../cluster/saved-store.ts';
import type { KubeStore } from '../cluster/kube-store.ts';

/** The length of the hash at the end of a snapshot. */
const trailer = 32;

const hashOf = (body: Buffer): Buffer => createHash('sha256').update(body).digest();

/** A snapshot in etcd's form: the data, followed by its hash. */
export function snapshotOf(store: KubeStore): Buffer {
  const body = Buffer.from(JSON.stringify(savedStoreOf(store)));
  return Buffer.concat([body, hashOf(body)]);
}

/** The content of a snapshot, or why etcdutl refuses it. */
export function readSnapshot(content: Buffer): SavedStore | { readonly refused: string } {
  const [body, hash] = [content.subarray(0, -trailer), content.subarray(-trailer)];
  const found = hashOf(body);
  if (!found.equals(hash)) return { refused: `expected sha256 [${hash.join(' ')}], got [${found.join(' ')}]` };
  return savedStore.parse(JSON.parse(body.toString('utf8')));
}
