// Whether the API servers can decrypt a backup. A key's name does not identify it: an installer may give every key the same.
import { z } from 'zod';
import { type Problem, problem } from '../problems/problem.ts';
import { parseFirstDocument } from '../model/text/yaml-documents.ts';

/** A master's configuration for encryption at rest. */
export interface EncryptionConfig {
  readonly host: string;
  /** Each as its name in a stored value, such as `aescbc:v1:key1`, a space, and the fingerprint of its secret. */
  readonly keys: readonly string[];
  /** When the file last changed, in ms since the epoch; undefined if that is unknown. */
  readonly changed: number | undefined;
}

const provider = z.object({
  keys: z.array(z.object({ name: z.string(), secret: z.string() })).default([]),
  name: z.string().optional(),
  apiVersion: z.string().default('v1'),
});
const configuration = z.object({
  resources: z.array(z.object({ providers: z.array(z.record(z.string(), provider.nullable())) })),
});

/** The keys of an EncryptionConfiguration. A KMS plugin has only a name. */
export function parseEncryptionKeys(text: string, fingerprint: (secret: string) => string): string[] {
  const providers = (configuration.safeParse(parseFirstDocument(text)).data?.resources ?? []).flatMap((one) => one.providers);
  const keys = providers
    .flatMap((one) => Object.entries(one))
    .flatMap(([kind, settings]) =>
      kind === 'kms' && settings
        ? [`kms:${settings.apiVersion}:${settings.name ?? ''} -`]
        : (settings?.keys ?? []).map(({ name, secret }) => `${kind}:v1:${name} ${fingerprint(secret)}`),
    );
  return [...new Set(keys)].slice(0, 100);
}

/** The keys at a past time, if a master's file has not changed since. */
export const findKeysAt = (configs: readonly EncryptionConfig[], time: number): readonly string[] | undefined =>
  configs.find(({ changed }) => changed !== undefined && changed < time)?.keys;

const nameOf = (key: string): string => key.replace(/ \S*$/, '');

/**
 * Compares each master's keys with those that a snapshot needs.
 * @param used the names of the keys in the snapshot, whose freed pages may have some that were retired before it was taken
 * @param then the keys at the time of the snapshot; if they are unknown, only names can be compared
 */
export function checkEncryptionKeys(
  configs: readonly EncryptionConfig[],
  used: readonly string[],
  then: readonly string[] | undefined,
): { readonly blockers: Problem[]; readonly risks: Problem[] } {
  const findMissing = ({ keys }: EncryptionConfig) =>
    then === undefined
      ? used.filter((name) => !keys.map(nameOf).includes(name))
      : then.filter((key) => used.includes(nameOf(key)) && !keys.includes(key)).map(nameOf);
  const report = (reason: 'missing' | 'changed', keysOf: (config: EncryptionConfig) => readonly string[]) =>
    configs.flatMap((config) => {
      const keys = keysOf(config);
      return keys.length === 0 ? [] : [problem('adopt.encryption-key', { keys, reason }, { host: config.host })];
    });
  return { blockers: report('missing', findMissing), risks: report('changed', () => (then === undefined ? used : [])) };
}
