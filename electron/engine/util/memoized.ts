/** How many results are kept before all are dropped. */
const most = 2000;

/** Keeps the results of a parser that is given the same few texts again and again. Callers must not change a result. */
export function memoized<T>(parse: (text: string) => T): (text: string) => T {
  const results = new Map<string, { readonly value: T }>();
  return (text) => {
    const known = results.get(text);
    if (known) return known.value;
    if (results.size >= most) results.clear();
    const value = parse(text);
    results.set(text, { value });
    return value;
  };
}
