/** Quotes an argument for a POSIX shell, unless it has only safe characters. */
export const quoted = (word: string): string => (/^[\w./:=@%+,-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`);

/** Joins arguments into a quoted command line. */
export const commandLine = (argv: readonly string[]): string => argv.map(quoted).join(' ');

/** Formats a one-line shell comment without control characters. */
export const comment = (text: string): string => `# ${text.replace(/[\p{C}\p{Z}]+/gu, ' ').trim()}`;
