/** Finds the file system of a path: the longest mount point that is a prefix. */
export function findMount<M extends { readonly path: string }>(path: string, mounts: readonly M[]): M | undefined {
  return mounts
    .filter((m) => m.path === '/' || path === m.path || path.startsWith(`${m.path}/`))
    .reduce<M | undefined>((best, m) => (best && best.path.length >= m.path.length ? best : m), undefined);
}
