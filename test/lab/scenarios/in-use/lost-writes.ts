import { writtenNames } from './cluster-state.ts';
import type { ClusterInUse } from './cluster-in-use.ts';

/** Confirmed writes that are missing in the etcd of one of these masters, one line for each such master. */
export async function lostWrites({ stage, writer }: ClusterInUse, masters: readonly string[]): Promise<string[]> {
  const acknowledged = writer.writes.filter(({ ok }) => ok).map(({ name }) => name);
  const lost = await Promise.all(
    masters.map(async (master) => {
      const there = await writtenNames(stage.lab, master);
      const missing = acknowledged.filter((name) => !there.has(name));
      return missing.length === 0 ? [] : [`${master}: lost ${missing.length} of ${acknowledged.length} acknowledged writes`];
    }),
  );
  return lost.flat();
}
