import { createHash } from 'node:crypto';
import { encrypting, keyPattern } from '../../../../shared/components/hardening/strict/encryption.ts';
import type { Site } from '../../../../shared/cluster/site.ts';
import type { Fleet } from '../../hosts/fleet.ts';
import { read } from '../../node/verbs.ts';

/** In bytes; the file has a few hundred. */
const LARGEST = 4096;

/**
 * The key for Secrets that the masters have, if any. Another workspace of this cluster may have made it, and no other key could read what is in
 * etcd.
 */
export async function keyOnMasters(
  { masters }: Pick<Site, 'masters'>,
  { nodes }: Pick<Fleet, 'nodes'>,
  signal: AbortSignal,
): Promise<string | undefined> {
  for (const { name } of masters.filter(({ identity }) => identity !== undefined)) {
    const [file] = (await nodes.get(name)?.ask([read(encrypting.path, LARGEST)], signal)) ?? [];
    const key = keyPattern.exec(file?.toString('utf8') ?? '')?.[1];
    if (key !== undefined) return key;
  }
  return undefined;
}

/** Tells keys apart without revealing them: they are 32 random bytes. */
export const fingerprintOf = (key: string): string => createHash('sha256').update(key).digest('hex').slice(0, 16);
