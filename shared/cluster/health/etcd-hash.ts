import { z } from 'zod';
import type { EtcdClientPki } from '../../plan/resources/health-check.ts';
import { unmet } from '../../problems/unmet.ts';
import { etcdctl } from './etcd.ts';
import { parseEtcdctlJson, uint64Text } from './etcd-json.ts';

/** Queries every member for a hash of all its keys. */
export const etcdHashQuery = (pki: EtcdClientPki) => [...etcdctl(pki), 'endpoint', 'hashkv', '--cluster', '-w', 'json'];

const hashes = z
  .array(z.object({ HashKV: z.object({ hash: uint64Text, header: z.object({ revision: uint64Text }) }) }))
  .min(1)
  .max(50);

/**
 * Checks that all members have the same hash and revision, of at least `minRevision`.
 * Returns the unmet conditions; empty if the check passes.
 */
export function checkEtcdHashes(output: string, minRevision = '0'): string[] {
  const found = hashes.safeParse(parseEtcdctlJson(output)).data;
  if (found === undefined) return [unmet('etcd-silent')]; // etcd did not answer
  if (found.some(({ HashKV }) => BigInt(HashKV.header.revision) < BigInt(minRevision))) return [unmet('etcd-not-restored')];
  const distinct = new Set(found.map(({ HashKV: { hash, header } }) => `${hash} ${header.revision}`));
  // the number of distinct hash and revision pairs
  return distinct.size === 1 ? [] : [unmet('etcd-differs', distinct.size)];
}
