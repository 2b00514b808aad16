import { createHash } from 'node:crypto';

// Facts: etcd's server/etcdserver/api/membership (computeMemberID, genID). Ids are written as etcd writes them: hexadecimal.

const idOf = (content: string | Buffer): string => createHash('sha1').update(content).digest().readBigUInt64BE().toString(16);

/**
 * The id of a member: a hash of its peer URLs and the token. So a member that took part in creating the etcd gets the same id
 * again after it lost its data. The id of a member that is added later also depends on the time in seconds.
 */
export const memberId = (peerUrls: readonly string[], token: string, added?: number): string =>
  idOf([...peerUrls].sort().join('') + token + (added ?? '').toString());

/** The id of an etcd: a hash of the ids of its first members. It does not depend on its data. */
export function clusterId(members: readonly string[]): string {
  const ids = members.map(asNumber).sort((a, b) => (a < b ? -1 : a > b ? 1 : 0));
  const bytes = Buffer.alloc(8 * ids.length);
  ids.forEach((id, i) => bytes.writeBigUInt64BE(id, 8 * i));
  return idOf(bytes);
}

/** An id as a number in JSON, with 64 bits. */
export const asNumber = (id: string): bigint => BigInt(`0x${id}`);
