import { z } from 'zod';
import { backupName, backup } from '../cluster/backups/backup.ts';
import { hostText } from '../model/host-text.ts';
import { limits } from '../model/limits.ts';
import { address, digest, port } from '../model/scalars.ts';
import { type Access, access } from '../spec/cluster-spec.ts';
import { recordedOperations, type ClusterRecord, isDeployed, isFromPreviousCluster } from '../cluster/record.ts';

export const hostRole = z.enum(['master', 'etcd', 'worker']);

export const adoptedHost = z.strictObject({
  /** Its Node's name, or else its host name; its address until it has been reached. */
  name: hostText(253),
  /** Where Barque logs in. */
  address,
  port,
  /** Its addresses in the cluster. */
  addresses: z.array(address).max(50),
  /** As last observed; empty if unknown. */
  roles: z.array(hostRole),
  /** Its login, if that is not the cluster's. */
  access: access.optional(),
});
export type AdoptedHost = z.infer<typeof adoptedHost>;

/** The record of an adopted cluster (`adopted.json`), which discovery infers. It has no spec: the rest is read from the hosts each time. */
export const adoptedRecord = z.strictObject({
  /** v2 adds `operations`. */
  schema: z.enum(['barque-adopted/v1', 'barque-adopted/v2']),
  access,
  /** The first is the master that the operator named. */
  hosts: z.array(adoptedHost).min(1).max(limits.nodes),
  /** The hash of the Kubernetes CA's public key, which identifies the cluster. Absent until a master has been reached. */
  authority: digest.optional(),
  /** The uid of the namespace kube-system. */
  kubeSystem: hostText().optional(),
  /** The unfinished runs, oldest first. */
  operations: recordedOperations.optional(),
});
export type AdoptedRecord = z.infer<typeof adoptedRecord>;

/** The record of any cluster. */
export type AnyRecord = ClusterRecord | AdoptedRecord;

/** Whether a cluster is in use, so that its unfinished runs are listed. A first deployment has the record's `stage` instead. */
export const isInUse = (record: AnyRecord | undefined): boolean =>
  record !== undefined && (!('spec' in record) || isDeployed(record));

/** `operations.json`: the part of the record that the control plane's hosts have. They get no login. */
export const adoptedOperations = recordedOperations.extend({
  /** v2 adds `ended`. */
  schema: z.enum(['barque-adopted-operations/v1', 'barque-adopted-operations/v2']),
  /** A cluster that was installed on the same hosts later has another. */
  authority: digest,
});
export type AdoptedOperations = z.infer<typeof adoptedOperations>;

/** `backup.json`, beside the encrypted etcd snapshot of an adopted cluster. */
export const adoptedBackup = z.strictObject({
  schema: z.enum(['barque-adopted-backup/v1', 'barque-adopted-backup/v2']),
  name: backupName,
  authority: digest,
  /** The host that the snapshot was taken on. */
  host: hostText(),
  kubernetes: hostText(40),
  etcd: z.strictObject({
    version: hostText(40),
    /** The revision just before the snapshot. */
    revision: z.string().regex(/^\d{1,20}$/),
    /** The peer URLs of each member. */
    members: z.array(hostText()).max(50),
  }),
  snapshot: z.strictObject({ digest, size: z.int().min(1) }),
  /** Whether it was test-restored before it was saved; since v2. */
  tested: z.boolean().optional(),
});
export type AdoptedBackup = z.infer<typeof adoptedBackup>;

/** The metadata of any cluster's backup. */
export const anyBackup = z.discriminatedUnion('schema', [backup, adoptedBackup]);
export type AnyBackup = z.infer<typeof anyBackup>;

/** Whether a backup is of a cluster that the workspace had before this one. */
export function isFormerBackup(
  { kubeSystem, authority }: { readonly kubeSystem?: string | undefined; readonly authority?: string | undefined },
  record: AnyRecord,
): boolean {
  if ('spec' in record) return isFromPreviousCluster(kubeSystem, record);
  return authority !== undefined && record.authority !== undefined && authority !== record.authority;
}

/** `keys.json`, beside a snapshot with encrypted values: the `EncryptionConfig` keys of its time, if they are known. */
export const adoptedKeys = z.strictObject({ schema: z.literal('barque-adopted-keys/v1'), keys: z.array(hostText()).max(100) });

/** Parses `10.0.0.11, 10.0.0.12:2222`; undefined if any part is not an IPv4 address with an optional port. */
export function parseHostAddresses(text: string): Pick<AdoptedHost, 'address' | 'port'>[] | undefined {
  const hosts = text
    .trim()
    .split(/[\s,，]+/)
    .map((part) => {
      const [, host, number = '22'] = /^([^:]*)(?::(\d{1,5}))?$/.exec(part) ?? [];
      return { address: host, port: Number(number) };
    });
  return z.array(z.object({ address, port })).max(limits.nodes).safeParse(hosts).data;
}

/** The name of a cluster that the operator has not named. */
export const defaultAdoptedName = (master: string): string => `cluster-${master.replaceAll('.', '-')}`;

/** A login as the front ends ask for it. */
interface Login {
  readonly user: string;
  readonly login: 'password' | 'key' | 'agent';
  /** By default sudo, unless the user is root. */
  readonly become?: Access['become']['kind'] | undefined;
  /** Whether sudo has a password of its own; otherwise it is that of the login, if there is one. */
  readonly hasSudoPassword: boolean;
}

export function loginFor({ user, login, become = user === 'root' ? 'none' : 'sudo', hasSudoPassword }: Login): Access {
  const auth = login === 'agent' ? { kind: login } : { kind: login, secret: `ssh.${login}` };
  if (become !== 'sudo')
    return { user, auth, become: become === 'su' ? { kind: become, secret: 'ssh.become' } : { kind: become } };
  const secret = hasSudoPassword ? 'ssh.become' : login === 'password' ? 'ssh.password' : undefined;
  return { user, auth, become: { kind: become, ...(secret !== undefined && { secret }) } };
}
