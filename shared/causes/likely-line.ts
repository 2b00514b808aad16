/** Messages of the kernel and of programs when the operating system refuses something: usually the cause of all other errors. */
const osError =
  /too many open files|no space left on device|address already in use|permission denied|cannot allocate memory|out of memory|read-only file system|input\/output error|exec format error|failed to locate executable/i;
/** A fatal error: Go's own messages, and the levels of zap, logrus and klog. */
const fatalError = /^panic: |"level":"(?:fatal|panic)"|level=(?:fatal|panic)\b|^F\d{4} |^Error: |command failed/;
const otherError = /"level":"error"|level=error\b|^E\d{4} |failed to load plugin/;

/**
 * The line of a log that most likely explains the failure, for logs without a known cause: the latest line of the most serious
 * kind. Undefined if no line looks like a reason.
 */
export function likelyLine(lines: readonly string[]): string | undefined {
  for (const pattern of [osError, fatalError, otherError]) {
    const found = lines.findLast((line) => pattern.test(line));
    if (found !== undefined) return found;
  }
  return undefined;
}
