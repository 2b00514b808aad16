import type { System } from './system.ts';

/** Packages come from the ISO image. */
export const kylin: Readonly<Record<string, System>> = {
  /**
   * Kernel 4.19 and cgroup v1. The reports of containers that fail there with the systemd driver (sealos#4836) are probably about
   * Kylin's own old runc (runc#1557), which Barque does not use; neither driver was tested on a real host. Changing the driver
   * would restart every pod of existing clusters.
   */
  kylinV10: { name: 'Kylin V10', repositories: [], cgroupDriver: 'cgroupfs' },
  /** Kernel 6.6 and systemd 255. */
  kylinV11: { name: 'Kylin V11', repositories: [] },
};
