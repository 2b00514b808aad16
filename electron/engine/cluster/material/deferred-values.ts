import { type DeferredValue, deferredName } from '../../../../shared/model/content.ts';
import type { EtcdMemberName } from '../../../../shared/model/etcd-member.ts';
import { joiningNode } from '../../../../shared/model/pki-names.ts';
import type { ClusterPki } from '../../secrets/pki/cluster-pki.ts';

/** The sources of values that a plan only names. */
export interface Material {
  readonly pki: () => ClusterPki;
  /** Signs the join credential of a node, by its name in the spec; absent if no node joins. */
  readonly joinBy?: ((node: string) => Promise<string>) | undefined;
  /** The present members of etcd, in the form that a joining member needs; absent if no member joins. */
  readonly membersWith?: ((member: EtcdMemberName) => Promise<string | undefined>) | undefined;
}

/** Resolves deferred values, at the last moment before they are sent. */
export const materialOf =
  (material: Material) =>
  async (part: DeferredValue): Promise<string> => {
    const value = await valueOf(part, material);
    // a plan only refers to values that were created before, so this is a bug
    if (value === undefined) throw new Error(`no ${deferredName(part)}`);
    return part.encoding === 'base64' ? Buffer.from(value).toString('base64') : value;
  };

async function valueOf(part: DeferredValue, { pki, joinBy, membersWith }: Material): Promise<string | undefined> {
  if ('membersWith' in part) return membersWith?.(part.membersWith);
  return 'secret' in part ? secretOf(part.secret, pki(), joinBy) : pki().certificates[part.certificate];
}

async function secretOf(name: string, pki: ClusterPki, joinBy: Material['joinBy']): Promise<string | undefined> {
  const node = joiningNode(name);
  return node === undefined || joinBy === undefined ? pki.secrets[name] : await joinBy(node);
}
