/** The sections of raw probe output, by name. A section is missing if the host has no such file or binary. */
export type Sections = ReadonlyMap<string, string>;

/** The largest section that is accepted from a host, in characters: Barque's script on the host sends no more of a file. */
const MAX_SECTION_LENGTH = 262_144;

/** Splits probe output at the lines `MARKER NAME`. */
export function splitSections(output: string, marker: string): Sections {
  const sections = new Map<string, string>();
  for (const part of output.split(`\n${marker} `).slice(1)) {
    const end = part.indexOf('\n');
    sections.set(end < 0 ? part : part.slice(0, end), end < 0 ? '' : part.slice(end + 1, end + 1 + MAX_SECTION_LENGTH));
  }
  return sections;
}

/** The largest number of entries that is accepted from a host. */
const MAX_LINES = 4096;

/** The non-empty lines of a section. */
export const sectionLines = (sections: Sections, name: string): string[] =>
  (sections.get(name) ?? '')
    .split('\n')
    .filter((line) => line.trim() !== '')
    .slice(0, MAX_LINES);

/** A short text on one line, without control characters and invisible characters. */
export const oneLine = (text: string | undefined): string =>
  (text ?? '')
    .trim()
    .replace(/[\p{Cc}\p{Cf}].*/su, '')
    .slice(0, 256);

/** A whole number from a host; 0 if it is not one. */
export const wholeNumber = (text: string | undefined): number => {
  const value = /^\d{1,18}$/.test(text ?? '') ? Number(text) : 0;
  return Number.isSafeInteger(value) ? value : 0;
};
