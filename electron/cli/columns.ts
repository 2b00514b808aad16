/** Chinese, Japanese and Korean characters and emoji are two columns wide (East Asian Width W and F, UAX #11). */
const wideCharacter =
  /[\u1100-\u115f\u2e80-\u303e\u3041-\ua4cf\uac00-\ud7a3\uf900-\ufaff\ufe30-\ufe6f\uff00-\uff60\uffe0-\uffe6\u{1f300}-\u{1faff}\u{20000}-\u{3fffd}]/u;

const characterWidth = (character: string): number => (wideCharacter.test(character) ? 2 : 1);

/** The width of a text in terminal columns. */
export function displayWidth(text: string): number {
  let columns = 0;
  for (const character of text) columns += characterWidth(character);
  return columns;
}

/** Truncates a text to `width` columns without splitting a character. */
export function truncateToWidth(text: string, width: number): string {
  let columns = 0;
  let prefix = '';
  for (const character of text) {
    columns += characterWidth(character);
    if (columns > width) break;
    prefix += character;
  }
  return prefix;
}

/** Pads a text with spaces to this many columns; a wider text stays unchanged. */
export const padTo = (text: string, width: number): string => text + ' '.repeat(Math.max(0, width - displayWidth(text)));

/** Formats rows as a table, with each column as wide as its widest cell. */
export function formatTable(rows: readonly (readonly string[])[]): string {
  const widths = (rows[0] ?? []).map((_, column) => Math.max(...rows.map((row) => displayWidth(row[column] ?? ''))));
  const formatRow = (row: readonly string[]) => row.map((cell, i) => padTo(cell, widths[i] ?? 0)).join('  ');
  return rows.map((row) => `${formatRow(row).trimEnd()}\n`).join('');
}
