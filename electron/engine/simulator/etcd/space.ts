import type { Filling } from '../cluster/kube-store.ts';
import type { Machine } from '../machine/machine.ts';
import type { Call } from '../program/program.ts';
import { type RunningMember, runningMember } from './running.ts';
import { settingsOfPod, settingsOfUnit } from './settings.ts';

// Facts: https://etcd.io/docs/v3.6/op-guide/maintenance/

/** The size in bytes of an empty database, and of each key. */
const emptySize = 20_480;
const keySize = 1_024;

const unfilled: Filling = { live: 0, history: 0, free: 0, defragmented: [] };

/** The quota in a member's settings, in bytes. */
export const configuredQuota = (machine: Machine): number | undefined =>
  (settingsOfUnit(machine) ?? settingsOfPod(machine))?.quota;
const quotaOf = (machine: Machine): number => configuredQuota(machine) ?? 2 * 2 ** 30;

/** The size of a member's file, and of what is in use, in bytes. */
export function sizesOf({ etcd: { store }, member }: RunningMember): { dbSize: number; dbSizeInUse: number } {
  const { live, history, free, defragmented } = store.filling ?? unfilled;
  const dbSizeInUse = emptySize + keySize * ([...store.objects].length + store.nodes.size) + live + history;
  return { dbSize: dbSizeInUse + (defragmented.includes(member.id) ? 0 : free), dbSizeInUse };
}

/** Writes values that stay, and others that are overwritten, each as a share of the quota. At the quota the member raises NOSPACE. */
export function fill(own: RunningMember, shares: Pick<Filling, 'live' | 'history'>): void {
  const quota = quotaOf(own.machine);
  const filling = { ...unfilled, live: Math.ceil(shares.live * quota), history: Math.ceil(shares.history * quota) };
  own.etcd.store.filling = { ...filling, ...(filling.live + filling.history >= quota && { nospace: own.member.id }) };
}

/** A compaction turns the history into free pages. */
export function compact({ etcd: { store } }: RunningMember): void {
  const { filling } = store;
  if (filling && filling.history > 0)
    store.filling = { ...filling, history: 0, free: filling.free + filling.history, defragmented: [] };
}

/** Disarms NOSPACE. Kubernetes writes all the time, so a member whose file is still too large raises it again at once. */
export function disarm({ etcd: { store } }: RunningMember, members: readonly RunningMember[]): void {
  const full = members.find((running) => sizesOf(running).dbSize >= quotaOf(running.machine));
  if (store.filling) store.filling = { ...store.filling, nospace: full?.member.id };
}

/** The metrics of the member on this host, as far as Barque reads them. */
export function metrics({ cluster, machine, print }: Call): number {
  if (!runningMember(cluster, machine)) return 1;
  print(`etcd_server_has_leader 1\netcd_server_quota_backend_bytes ${quotaOf(machine).toExponential()}\n`);
  return 0;
}
