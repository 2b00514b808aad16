/** A non-empty array. */
export type NonEmptyGroup<T> = readonly [T, ...T[]];

/** Groups items whose keys are equal as JSON, in order of first occurrence. */
export function groupByKey<T>(items: readonly T[], getKey: (item: T) => object): NonEmptyGroup<T>[] {
  const groups = new Map<string, [T, ...T[]]>();
  for (const item of items) {
    const key = JSON.stringify(getKey(item));
    const group = groups.get(key);
    if (group === undefined) groups.set(key, [item]);
    else group.push(item);
  }
  return [...groups.values()];
}
