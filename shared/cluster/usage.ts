import type { HostFacts } from '../model/facts.ts';
import { findMount } from './facts/find-mount.ts';
import type { HostStatus } from './status.ts';

export const usageQuery = ['cat', '/proc/loadavg', '/proc/meminfo'] as const;

/**
 * Parses a host's load and memory usage from the output of `usageQuery`, and adds the usage of its fullest data disk.
 * @param directories the cluster's data directories
 */
export function parseHostUsage(
  output: string,
  { cpus, memoryBytes, mounts }: Pick<HostFacts, 'cpus' | 'memoryBytes' | 'mounts'>,
  directories: readonly string[],
): HostStatus['usage'] {
  const [load, available] = [/^(\d{1,6}\.\d\d) /.exec(output)?.[1], /^MemAvailable: +(\d{1,13}) kB$/m.exec(output)?.[1]];
  if (load === undefined || available === undefined) return undefined;
  const [disk] = directories
    .flatMap((path) => findMount(path, mounts) ?? [])
    .map(({ freeBytes, sizeBytes }) => ({ free: freeBytes, size: sizeBytes }))
    .filter(({ size }) => size > 0)
    .sort((a, b) => a.free / a.size - b.free / b.size);
  const memory = { free: Math.min(memoryBytes, Number(available) * 1024), size: memoryBytes };
  return { cpus, load: Number(load), memory, ...(disk && { disk }) };
}
