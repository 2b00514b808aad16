/** Prints JSON as Go does, with 64-bit numbers (bigint), which JSON.stringify refuses. */
export const exactJson = (document: unknown): string =>
  JSON.stringify(document, (_, value: unknown) => (typeof value === 'bigint' ? `${mark}${value}` : value)).replaceAll(
    /"\\u0001(\d+)"/g,
    '$1',
  );

/** A marker that cannot occur in the text of a document, because JSON escapes it. */
const mark = '\u0001';
