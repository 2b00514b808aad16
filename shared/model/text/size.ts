/** Symbols, because texts in both languages use them. */
const units = ['B', 'kB', 'MB', 'GB', 'TB'] as const;

/** A size in the largest decimal unit that gives at least 1: 12 MB, 2.1 GB. */
export function formatSize(bytes: number): string {
  const power = bytes < 1 ? 0 : Math.min(units.length - 1, Math.floor(Math.log10(bytes) / 3));
  return `${(bytes / 1000 ** power).toFixed(power < 3 ? 0 : 1).replace(/\.0$/, '')} ${units[power] ?? ''}`;
}

/** A size in the binary units of etcd's quota: 64 MiB, 7.9 GiB. */
export const formatBinarySize = (bytes: number): string =>
  bytes < 2 ** 30 ? `${Number((bytes / 2 ** 20).toFixed(1))} MiB` : `${Number((bytes / 2 ** 30).toFixed(1))} GiB`;
