import ssh2 from 'ssh2';
import { nodeSshKeyName } from '../../../../shared/model/pki-names.ts';
import type { ClusterSpec } from '../../../../shared/spec/cluster-spec.ts';
import { newKeyPair } from '../../ssh/ssh-key-pair.ts';
import type { Workspace } from '../../workspace/workspace.ts';

/** The SSH keys for passwordless root login between nodes (the spec's `mutualTrust`). */
export interface NodeSshKeys {
  /** Public keys by the nodes' names in the spec: `ecdsa-sha2-nistp256 AAAA…`. */
  readonly publicKeys: ReadonlyMap<string, string>;
  /** Private keys in OpenSSH's format, by their names in the vault. */
  readonly secrets: Readonly<Record<string, string>>;
}

/**
 * Returns the nodes' SSH keys, generating missing ones and storing them in the vault. Undefined unless the spec sets
 * `mutualTrust`.
 */
export async function ensureNodeSshKeys(
  { vault }: Pick<Workspace, 'vault'>,
  spec: ClusterSpec,
): Promise<NodeSshKeys | undefined> {
  if (!spec.mutualTrust) return undefined;
  const names = spec.nodes.map(({ name }) => [name, nodeSshKeyName(name)] as const);
  const stored = await vault.getAll(names.map(([, key]) => key));
  const generated = names.flatMap(([, key]) => (stored[key] === undefined ? [[key, newKeyPair().private] as const] : []));
  if (generated.length > 0) await vault.setAll(Object.fromEntries(generated));
  const secrets = { ...stored, ...Object.fromEntries(generated) };
  return { publicKeys: new Map(names.map(([name, key]) => [name, derivePublicKey(secrets[key] ?? '')])), secrets };
}

function derivePublicKey(pem: string): string {
  const key = ssh2.utils.parseKey(pem);
  if (key instanceof Error) throw key;
  return `${key.type} ${key.getPublicSSH().toString('base64')}`;
}
