import { join } from 'node:path';
import { createSigningKeys } from '../../../electron/engine/bundle/signature/keys.ts';
import { madeOnce } from '../cache.ts';
import type { Lab } from '../settings.ts';

/** The key pair that signs the bundles of all labs on this machine; created once. */
export async function signingKeys(
  lab: Pick<Lab, 'cache'>,
  signal?: AbortSignal,
): Promise<{ readonly private: string; readonly trusted: string }> {
  const directory = await madeOnce(
    join(lab.cache, 'signing-keys'),
    async (work) => {
      await createSigningKeys(join(work, 'lab'));
    },
    signal,
  );
  return { private: join(directory, 'lab.key'), trusted: trustedKeysOf(lab) };
}

/** The public key, which is also a valid list of trusted keys (BARQUE_TRUSTED_KEYS). */
export const trustedKeysOf = ({ cache }: Pick<Lab, 'cache'>): string => join(cache, 'signing-keys', 'lab.pub');
