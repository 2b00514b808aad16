import type { SpaceUsage } from '../cluster/kube-store.ts';
import type { Machine } from '../machine/machine.ts';
import type { Call } from '../program/program.ts';
import { type RunningMember, findRunningMember } from './members.ts';
import { readPodSettings, readUnitSettings } from './settings.ts';

// Simulates etcd's database size, quota and NOSPACE alarm, after https://etcd.io/docs/v3.6/op-guide/maintenance/

/** The size in bytes of an empty database, and of each key. */
const emptySize = 20_480;
const keySize = 1_024;

const emptyUsage: SpaceUsage = { live: 0, history: 0, free: 0, defragmented: [] };

/** The quota in a member's settings, in bytes. */
export const readConfiguredQuota = (machine: Machine): number | undefined =>
  (readUnitSettings(machine) ?? readPodSettings(machine))?.quota;
const readQuota = (machine: Machine): number => readConfiguredQuota(machine) ?? 2 * 2 ** 30;

/** The size of a member's file, and of what is in use, in bytes. */
export function computeSizes({ etcd: { store }, member }: RunningMember): { dbSize: number; dbSizeInUse: number } {
  const { live, history, free, defragmented } = store.spaceUsage ?? emptyUsage;
  const dbSizeInUse = emptySize + keySize * ([...store.objects].length + store.nodes.size) + live + history;
  return { dbSize: dbSizeInUse + (defragmented.includes(member.id) ? 0 : free), dbSizeInUse };
}

/** Fills the database with current values and old revisions, each a fraction of the quota. At the quota, raises NOSPACE. */
export function fillDatabase(local: RunningMember, shares: Pick<SpaceUsage, 'live' | 'history'>): void {
  const quota = readQuota(local.machine);
  const usage = { ...emptyUsage, live: Math.ceil(shares.live * quota), history: Math.ceil(shares.history * quota) };
  local.etcd.store.spaceUsage = { ...usage, ...(usage.live + usage.history >= quota && { nospace: local.member.id }) };
}

/** A compaction turns the history into free pages. */
export function compact({ etcd: { store } }: RunningMember): void {
  const { spaceUsage: usage } = store;
  if (usage && usage.history > 0) store.spaceUsage = { ...usage, history: 0, free: usage.free + usage.history, defragmented: [] };
}

/** Disarms NOSPACE. Kubernetes writes all the time, so a member whose file is still too large raises it again at once. */
export function disarm({ etcd: { store } }: RunningMember, members: readonly RunningMember[]): void {
  const full = members.find((running) => computeSizes(running).dbSize >= readQuota(running.machine));
  if (store.spaceUsage) store.spaceUsage = { ...store.spaceUsage, nospace: full?.member.id };
}

/** The metrics of the member on this host, as far as Barque reads them. */
export function printMetrics({ cluster, machine, print }: Call): number {
  if (!findRunningMember(cluster, machine)) return 1;
  print(`etcd_server_has_leader 1\netcd_server_quota_backend_bytes ${readQuota(machine).toExponential()}\n`);
  return 0;
}
