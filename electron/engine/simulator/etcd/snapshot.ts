import { createHash } from 'node:crypto';
import { type SavedStore, savedStore, serializeStore } from '../cluster/saved-store.ts';
import type { KubeStore } from '../cluster/kube-store.ts';

/** The length of the hash at the end of a snapshot. */
const hashBytes = 32;

const sha256 = (body: Buffer): Buffer => createHash('sha256').update(body).digest();

/** A snapshot in etcd's form: the data, followed by its hash. */
export function buildSnapshot(store: KubeStore): Buffer {
  const body = Buffer.from(JSON.stringify(serializeStore(store)));
  return Buffer.concat([body, sha256(body)]);
}

/** The content of a snapshot, or why etcdutl refuses it. */
export function readSnapshot(content: Buffer): SavedStore | { readonly error: string } {
  const [body, hash] = [content.subarray(0, -hashBytes), content.subarray(-hashBytes)];
  const actual = sha256(body);
  if (!actual.equals(hash)) return { error: `expected sha256 [${hash.join(' ')}], got [${actual.join(' ')}]` };
  return savedStore.parse(JSON.parse(body.toString('utf8')));
}
