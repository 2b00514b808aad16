import { z } from 'zod';

/** The identity in a member's data: the etcd (its key) and the member (its id). */
export const memberData = z.strictObject({ etcd: z.string(), member: z.string() });
export type MemberData = z.infer<typeof memberData>;

/** The etcd process on a machine, with its settings. */
export interface EtcdProcess {
  /** Since when its container runs, in practice time; undefined for a unit. A new container is a new process. */
  readonly container?: number | undefined;
  /** When the member started, in practice time. */
  readonly since?: number | undefined;
  readonly name: string;
  readonly dataDir: string;
  readonly clientUrl: string;
  /** Its serving certificate. */
  readonly certificate?: string | undefined;
  /** The member that it is; or its last output before it failed, after which it is restarted again and again. */
  readonly is: { readonly member: MemberData } | { readonly failure: string };
}
