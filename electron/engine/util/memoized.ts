/** The cache is cleared when it reaches this size. */
const maxEntries = 2000;

/** Caches the results of a parser that is called with the same few inputs. Callers must not mutate a result. */
export function memoized<T>(parse: (text: string) => T): (text: string) => T {
  const results = new Map<string, { readonly value: T }>();
  return (text) => {
    const cached = results.get(text);
    if (cached) return cached.value;
    if (results.size >= maxEntries) results.clear();
    const value = parse(text);
    results.set(text, { value });
    return value;
  };
}
