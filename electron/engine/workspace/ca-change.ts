import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { z } from 'zod';
import { caChange } from '../../../shared/cluster/certificates/ca-change.ts';
import { syncDirectory, unusablePathError, writeDurably } from '../util/durable-file.ts';
import { readOwnedJson } from '../util/owned-file.ts';
import type { Workspace } from './workspace.ts';

const schema = 'barque-ca-change/v1';

/** The CA certificates and the service account's public key, PEM, by their names in the workspace's `pki`. */
const certificates = z.record(z.string().regex(/^pki\.[a-z-]+\.(crt|pub)$/), z.string());

const record = caChange.extend({
  schema: z.literal(schema),
  /** Whether the phase's certificates are all stored. From then on they may be on nodes, so they are not reissued. */
  isIssued: z.boolean(),
  /** Whether a CA had expired when the phase began. */
  wasExpired: z.boolean(),
  /** In a rotation, the old and the new CAs (`toStoredRotation`). Their keys are in the vault (`rotationKeyName`). */
  rotation: z.strictObject({ old: certificates, new: certificates }).optional(),
  /** When the cluster began to publish the new CA to pods, in ms since the epoch. */
  trustedAt: z.int().optional(),
});
/** The state of a CA extension or rotation, as stored in ca-change.json. */
export type CaChangeRecord = Omit<z.infer<typeof record>, 'schema'>;

/** The name in the vault of an old or a new key during a rotation, such as `pki.rotation.old.etcd-ca.key`. */
export const rotationKeyName = (generation: 'old' | 'new', key: string): string =>
  key.replace(/^pki\./, `pki.rotation.${generation}.`);

export const isRotationKey = (name: string): boolean => name.startsWith('pki.rotation.');

const fileOf = (dir: string): string => join(dir, 'ca-change.json');

export const readCaChange = (dir: string): Promise<CaChangeRecord | undefined> => readOwnedJson(fileOf(dir), record);

export const saveCaChange = (dir: string, content: CaChangeRecord): Promise<void> =>
  writeDurably(fileOf(dir), `${JSON.stringify({ schema, ...content }, undefined, 2)}\n`, 0o600);

/** Ends an extension or a rotation: erases the vault's rotation keys, and then deletes ca-change.json. */
export async function deleteCaChange({ dir, vault }: Workspace): Promise<void> {
  const keys = (await vault.names()).filter(isRotationKey);
  if (keys.length > 0) await vault.remove(keys);
  const path = fileOf(dir);
  await rm(path, { force: true }).catch((error: unknown) => Promise.reject(unusablePathError(path, error)));
  await syncDirectory(dir);
}
