import { createHash, randomBytes } from 'node:crypto';
import { z } from 'zod';
import { problem, ProblemError } from '../../../shared/problems/problem.ts';
import { decrypt, encrypt } from './aes-gcm.ts';
import { isCheaper, derivePassphraseKey, type ScryptCost, scryptCost } from './passphrase-key.ts';
import type { KeyProtector } from './vault.ts';

/**
 * The format of an encrypted vault. A random data key encrypts the secrets, and protectors (the passphrase, OS keychains) encrypt
 * the data key. The header is authenticated together with the content, so that no protector can be added, removed or copied from
 * another vault. The checksum needs no key: it only distinguishes damage from a wrong passphrase.
 */
const base64 = z.base64().max(128 * 1024 * 1024);
const id = z.string().regex(/^[0-9a-f]{32}$/);
const encrypted = z.strictObject({ nonce: base64.length(16), content: base64 });

const passphraseProtector = z.strictObject({
  kind: z.literal('passphrase'),
  scrypt: scryptCost,
  salt: base64.length(24),
  key: encrypted,
});
const systemProtector = z.strictObject({
  kind: z.literal('system'),
  name: z.string().min(1).max(63),
  key: base64.max(65_536),
});
const headerSchema = z.strictObject({
  /** The id of the vault, which never changes. */
  vault: id,
  /** The id of the data key, which changes with the passphrase. */
  dataKey: id,
  /** How often the file was written. */
  revision: z.int().min(1),
  passphrase: passphraseProtector,
  system: z.array(systemProtector).max(8),
});
type Header = z.infer<typeof headerSchema>;

export const sealedSchema = 'barque-vault/v1';
const sealedVault = z.strictObject({
  schema: z.literal(sealedSchema),
  header: headerSchema,
  secrets: encrypted,
  /** SHA-256 of everything above, in hexadecimal. */
  checksum: z.string(),
});
export type SealedVault = z.infer<typeof sealedVault>;

/** A data key in memory. */
export interface DataKey {
  readonly id: string;
  readonly bytes: Buffer;
}

const secretsMap = z.record(z.string(), z.string());
export type SecretsMap = z.infer<typeof secretsMap>;

/**
 * Parses a vault's file. Each vault has exactly one valid text, so any changed byte is detected.
 * @throws {ProblemError} `vault.damaged`
 */
export function parseSealed(path: string, value: unknown, text: string): SealedVault {
  const damaged = (reason: string) => new ProblemError(problem('vault.damaged', { path, reason }));
  const parsed = sealedVault.safeParse(value);
  if (!parsed.success) throw damaged(`${parsed.error.issues[0]?.path.join('.') ?? ''}: unexpected format`);
  const vault = parsed.data;
  if (vault.checksum !== computeChecksum(vault)) throw damaged('the checksum does not match');
  if (serializeVault(vault) !== text) throw damaged('unexpected format');
  return vault;
}

/** Serialises a vault in its canonical form. */
export const serializeVault = ({ schema, header, secrets, checksum }: SealedVault): string =>
  `${JSON.stringify({ schema, header, secrets, checksum })}\n`;

const computeChecksum = ({ schema, header, secrets }: Omit<SealedVault, 'checksum'>): string =>
  createHash('sha256').update(JSON.stringify({ schema, header, secrets })).digest('hex');

/** What is authenticated with the secrets: the whole header. */
const secretsContext = (header: Header): string => JSON.stringify([sealedSchema, header]);
/** What is authenticated with an encrypted key: the ids of the key and the vault, and the cost of a guess. */
const keyWrapContext = ({ vault, dataKey }: Pick<Header, 'vault' | 'dataKey'>, cost: ScryptCost, salt: string): string =>
  JSON.stringify([sealedSchema, vault, dataKey, cost, salt]);

/** Encrypts secrets with a new data key for a passphrase. The id of the `replaced` vault is retained. */
export async function sealNew(
  secrets: SecretsMap,
  passphrase: string,
  cost: ScryptCost,
  replaced?: SealedVault,
): Promise<{ sealed: SealedVault; key: DataKey }> {
  const key: DataKey = { id: randomBytes(16).toString('hex'), bytes: randomBytes(32) };
  const ids = { vault: replaced?.header.vault ?? randomBytes(16).toString('hex'), dataKey: key.id };
  const protector = await wrapUnderPassphrase(ids, key, passphrase, cost);
  const revision = (replaced?.header.revision ?? 0) + 1;
  return { sealed: seal({ ...ids, revision, passphrase: protector, system: [] }, key, secrets), key };
}

/** The vault with different secrets. */
export const reseal = (sealed: SealedVault, key: DataKey, secrets: SecretsMap): SealedVault =>
  seal({ ...sealed.header, revision: sealed.header.revision + 1 }, key, secrets);

/** The vault with the passphrase's protector at another cost. */
export async function rewrap(sealed: SealedVault, key: DataKey, passphrase: string, cost: ScryptCost): Promise<SealedVault> {
  const protector = await wrapUnderPassphrase(sealed.header, key, passphrase, cost);
  return withHeader(sealed, key, { passphrase: protector });
}

/** The vault with an additional protector, which replaces one with the same name. */
export async function withProtector(sealed: SealedVault, key: DataKey, protector: KeyProtector): Promise<SealedVault> {
  const wrapped = Buffer.from(await protector.protect(key.bytes)).toString('base64');
  const others = sealed.header.system.filter(({ name }) => name !== protector.name);
  return withHeader(sealed, key, { system: [...others, { kind: 'system', name: protector.name, key: wrapped }] });
}

export const withoutProtector = (sealed: SealedVault, key: DataKey, name: string): SealedVault =>
  withHeader(sealed, key, { system: sealed.header.system.filter((one) => one.name !== name) });

function withHeader(sealed: SealedVault, key: DataKey, change: Partial<Pick<Header, 'passphrase' | 'system'>>): SealedVault {
  const secrets = openSecrets(sealed, key);
  if (secrets === undefined) throw new Error('cannot update the vault header: the data key does not decrypt this vault');
  return seal({ ...sealed.header, ...change, revision: sealed.header.revision + 1 }, key, secrets);
}

/** The data key, decrypted with the passphrase; undefined if the passphrase is wrong or the protector was changed. */
export async function unwrapWithPassphrase({ header }: SealedVault, passphrase: string): Promise<DataKey | undefined> {
  const { scrypt, salt, key } = header.passphrase;
  const wrapping = await derivePassphraseKey(passphrase, Buffer.from(salt, 'base64'), scrypt);
  const bytes = decrypt(wrapping, key, keyWrapContext(header, scrypt, salt));
  wrapping.fill(0);
  return bytes?.length === 32 ? { id: header.dataKey, bytes } : undefined;
}

/** The data key, decrypted with `protector`; undefined if the vault has no entry for it, or the protector has lost its key. */
export async function unwrapWithProtector({ header }: SealedVault, protector: KeyProtector): Promise<DataKey | undefined> {
  const entry = header.system.find(({ name }) => name === protector.name);
  if (entry === undefined) return undefined;
  const bytes = await protector.recover(Buffer.from(entry.key, 'base64')).catch(() => undefined);
  return bytes?.length === 32 ? { id: header.dataKey, bytes: Buffer.from(bytes) } : undefined;
}

/** The secrets; undefined if key, header and content do not match. */
export function openSecrets(sealed: SealedVault, key: DataKey): SecretsMap | undefined {
  const plain = decrypt(key.bytes, sealed.secrets, secretsContext(sealed.header));
  if (plain === undefined) return undefined;
  const secrets = secretsMap.parse(JSON.parse(plain.toString('utf8')));
  plain.fill(0);
  return secrets;
}

/** Whether guessing the passphrase is cheaper than in a newly created vault. */
export const hasOutdatedScryptCost = ({ header }: SealedVault, wanted: ScryptCost): boolean =>
  isCheaper(header.passphrase.scrypt, wanted);

function seal(content: Header, key: DataKey, secrets: SecretsMap): SealedVault {
  // parsed again, so that its fields are always in the same order
  const header = headerSchema.parse(content);
  const plain = Buffer.from(JSON.stringify(secrets), 'utf8');
  const sealed = { schema: sealedSchema, header, secrets: encrypt(key.bytes, plain, secretsContext(header)) } as const;
  plain.fill(0);
  return { ...sealed, checksum: computeChecksum(sealed) };
}

async function wrapUnderPassphrase(
  ids: Pick<Header, 'vault' | 'dataKey'>,
  key: DataKey,
  passphrase: string,
  cost: ScryptCost,
): Promise<Header['passphrase']> {
  const salt = randomBytes(16);
  const wrapping = await derivePassphraseKey(passphrase, salt, cost);
  const encodedSalt = salt.toString('base64');
  const wrapped = encrypt(wrapping, key.bytes, keyWrapContext(ids, cost, encodedSalt));
  wrapping.fill(0);
  return { kind: 'passphrase', scrypt: cost, salt: encodedSalt, key: wrapped };
}
