/** Quotes an argument for a POSIX shell, unless it has only safe characters. */
export const quoted = (word: string): string => (/^[\w./:=@%+,-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`);

/** Joins arguments into a quoted command line. */
export const commandLine = (argv: readonly string[]): string => argv.map(quoted).join(' ');

/**
 * Quotes an argument of a command that the user pastes into a local shell: sh, cmd.exe or PowerShell. All three accept double
 * quotes. A Windows path always gets them, because cmd.exe has no others; any other word gets single quotes if sh would expand it.
 */
export function quotedForLocalShell(word: string): string {
  // PowerShell reads a leading @ as a variable
  if (/^(?!@)[\p{L}\p{N}_./:=@+,-]+$/u.test(word)) return word;
  const isWindowsPath = !word.includes('"') && (/^[a-z]:[\\/]/i.test(word) || (word.includes('\\') && !word.includes('/')));
  // on Windows, a backslash before the closing quote would escape it
  if (isWindowsPath) return `"${word.replace(/\\+$/, '$&$&')}"`;
  return /["$`!\\]/.test(word) ? quoted(word) : `"${word}"`;
}

/** Joins arguments into a command line for the user's local shell. Commands for the hosts use `commandLine`. */
export const localCommandLine = (argv: readonly string[]): string => argv.map(quotedForLocalShell).join(' ');

/** Formats a one-line shell comment without control characters. */
export const comment = (text: string): string => `# ${text.replace(/[\p{C}\p{Z}]+/gu, ' ').trim()}`;
