const entryStart = '{"level":"';
/** A brace, or a string with the key before it. A string has no closing quote if the line was truncated. */
const token = /[{}]|(?:"([\w-]+)":)?"((?:[^"\\]|\\.)*)"?/g;

/**
 * Replaces each JSON log entry of etcd or etcdctl in a line with its message and its error, and keeps the text around it.
 * It is scanned, not parsed, because a quoted line may be truncated.
 */
export function shortenEtcdLog(line: string): string {
  const start = line.indexOf(entryStart);
  if (start < 0) return line;
  const fields = new Map<string | undefined, string>();
  let depth = 0;
  let end: number | undefined;
  for (const { 0: text, 1: key, 2: value, index } of line.slice(start).matchAll(token)) {
    if (value === undefined) depth += text === '{' ? 1 : -1;
    else if (depth === 1) fields.set(key, value);
    if (depth > 0) continue;
    end = start + index + 1;
    break;
  }
  const parts = ['msg', 'error'].map((key) => unescapeString(fields.get(key) ?? '')).filter((part) => part !== '');
  if (parts.length === 0) return line;
  const short = `${line.slice(0, start)}${parts.join(': ')}`;
  if (end !== undefined) return `${short}${shortenEtcdLog(line.slice(end))}`;
  return short.endsWith('…') ? short : `${short} …`;
}

/** Keeps the text on one line, so that a host cannot imitate a line of Barque's. */
const unescapeString = (text: string): string =>
  text.replace(/\\(["\\/nrt])/g, (_, character: string) => (/[nrt]/.test(character) ? ' ' : character)).trim();
