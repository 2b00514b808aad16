import { residualClusterPaths } from '../../preflight/leftovers.ts';
import type { Nic, HostFacts } from '../../model/facts.ts';
import { detectRuntimes } from './runtimes.ts';

/** Existing software or state on a host that may conflict with a cluster. */
export type PotentialConflict =
  | { readonly what: 'firewall' | 'runtime'; readonly name: string }
  | { readonly what: 'selinux'; readonly mode: 'permissive' | 'enforcing' }
  | { readonly what: 'swap'; readonly bytes: number }
  /** The host belongs to a different Barque cluster. */
  | { readonly what: 'cluster' }
  /** Residual files of another cluster. */
  | { readonly what: 'leftovers'; readonly paths: readonly string[] };

/** Lists the software and state on a host that may conflict with the cluster whose uid is `clusterUid`. */
export function findPotentialConflicts(
  { firewalls, present, selinux, swapBytes, cluster: ownerUid }: HostFacts,
  clusterUid: string,
): PotentialConflict[] {
  const isOtherCluster = ownerUid !== undefined && ownerUid !== clusterUid;
  const paths = ownerUid === undefined ? residualClusterPaths.filter((path) => present.includes(path)) : [];
  return [
    ...firewalls.map((name) => ({ what: 'firewall' as const, name })),
    ...detectRuntimes(present).map((name) => ({ what: 'runtime' as const, name })),
    ...(selinux === 'enforcing' || selinux === 'permissive' ? [{ what: 'selinux' as const, mode: selinux }] : []),
    ...(swapBytes > 0 ? [{ what: 'swap' as const, bytes: swapBytes }] : []),
    ...(isOtherCluster ? [{ what: 'cluster' as const }] : []),
    ...(paths.length > 0 ? [{ what: 'leftovers' as const, paths }] : []),
  ];
}

/** File systems without permanent data, and those that are read-only. */
const nonDiskTypes = /^(|tmpfs|devtmpfs|ramfs|overlay|squashfs|iso9660|efivarfs|fuse\..*|nsfs|autofs)$/;

/** The file systems on which a cluster could keep its data, the largest first. */
export const listDataDisks = ({ mounts }: Pick<HostFacts, 'mounts'>): HostFacts['mounts'] =>
  mounts
    .filter(({ path, type, sizeBytes }) => sizeBytes > 0 && !nonDiskTypes.test(type) && !/^\/boot(\/|$)/.test(path))
    .sort((a, b) => b.sizeBytes - a.sizeBytes);

/** A host's NICs without the loopback interface. */
export const listExternalNics = ({ cards: nics }: Pick<HostFacts, 'cards'>): readonly Nic[] =>
  nics.filter(({ name }) => name !== 'lo');

/** When a host was probed, by this machine's clock, in ms since the epoch. */
export const probedAt = ({ clockMs, skewMs }: Pick<HostFacts, 'clockMs' | 'skewMs'>): number => clockMs - skewMs;
