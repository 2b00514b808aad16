import { createHmac, randomBytes } from 'node:crypto';

/** A line with a key in a known_hosts file (sshd(8), SSH_KNOWN_HOSTS FILE FORMAT). */
export interface KnownHost {
  /** A key with a marker is not a normal host key: `@revoked`, `@cert-authority`. */
  readonly marker: string | undefined;
  /** Names and patterns separated by commas, or one hashed name: `|1|salt|hash`. */
  readonly hosts: string;
  readonly type: string;
  /** In base64. */
  readonly key: string;
}

/** Undefined for empty lines, comments and invalid lines. */
export function parseKnownHost(line: string): KnownHost | undefined {
  const words = line.trim().split(/\s+/);
  const marker = words[0]?.startsWith('@') === true ? words.shift() : undefined;
  const [hosts = '', type = '', key = ''] = words;
  if (key === '' || hosts.startsWith('#')) return undefined;
  return { marker, hosts, type, key };
}

/** The name of a host in known_hosts: on port 22 without brackets and port. `hostId` is `[address]:port`. */
export const knownHostName = (hostId: string): string => hostId.replace(/^\[(.*)\]:22$/, '$1').toLowerCase();

/** OpenSSH's hashed form of a name (HashKnownHosts): the file reveals no addresses, but a known name can be looked up. */
export function hashedName(name: string, salt: Uint8Array): string {
  const hash = createHmac('sha1', salt).update(name).digest('base64');
  return `|1|${Buffer.from(salt).toString('base64')}|${hash}`;
}

const hashedNamePattern = /^\|1\|([A-Za-z0-9+/]{27}=)\|([A-Za-z0-9+/]{27}=)$/;
export const isHashed = (hosts: string): boolean => hashedNamePattern.test(hosts);
const isPattern = (name: string): boolean => /[*?!]/.test(name);

/** The host names of an entry; undefined if it has patterns or a hashed name. */
export function plainNames(hosts: string): readonly string[] | undefined {
  const names = hosts
    .split(',')
    .filter((name) => name !== '')
    .map(knownHostName);
  return hosts.startsWith('|') || names.some(isPattern) ? undefined : names;
}

/**
 * The salt of the last hashed entry, or a new salt if there is none. With a single salt a host is found by computing one hash,
 * however many hosts there are.
 */
export function chooseSalt(entries: readonly KnownHost[]): Buffer {
  const last = entries.findLast(({ hosts }) => isHashed(hosts));
  return last === undefined ? randomBytes(20) : Buffer.from(hashedNamePattern.exec(last.hosts)?.[1] ?? '', 'base64');
}

/** Finds the entries for a name. Computes one hash for each salt. */
export function findHostEntries(entries: readonly KnownHost[], hostId: string): KnownHost[] {
  const name = knownHostName(hostId);
  const hashes = new Map<string, string>();
  return entries.filter(({ hosts }) => {
    const salt = hashedNamePattern.exec(hosts)?.[1];
    if (salt === undefined)
      return !hosts.startsWith('|') && matchesPatterns(hosts.toLowerCase().split(',').map(knownHostName), name);
    let ownHash = hashes.get(salt);
    if (ownHash === undefined) hashes.set(salt, (ownHash = hashedName(name, Buffer.from(salt, 'base64'))));
    return ownHash === hosts;
  });
}

/** A matching pattern that begins with `!` excludes the whole entry. */
function matchesPatterns(patterns: readonly string[], name: string): boolean {
  const negated = patterns.filter((pattern) => pattern.startsWith('!')).map((pattern) => pattern.slice(1));
  if (negated.some((pattern) => matches(pattern, name))) return false;
  return patterns.some((pattern) => !pattern.startsWith('!') && matches(pattern, name));
}

/** `*` matches any text, `?` one character. Backtracks only to the latest star, so that no pattern takes long. */
function matches(pattern: string, name: string): boolean {
  let [p, n, star, from] = [0, 0, -1, 0];
  while (n < name.length) {
    if (pattern[p] === '*') {
      star = p++;
      from = n;
    } else if (p < pattern.length && (pattern[p] === '?' || pattern[p] === name[n])) {
      p++;
      n++;
    } else if (star >= 0) {
      p = star + 1;
      n = ++from;
    } else return false;
  }
  while (pattern[p] === '*') p++;
  return p === pattern.length;
}

/**
 * Whether a key is valid and of the type in its line: its bytes begin with the length and the name of the type (RFC 4253, 6.6).
 */
export function isValidHostKey({ type, key }: Pick<KnownHost, 'type' | 'key'>): boolean {
  if (!/^[A-Za-z0-9@.-]{1,64}$/.test(type) || !/^[A-Za-z0-9+/]+={0,2}$/.test(key)) return false;
  const bytes = Buffer.from(key, 'base64');
  return (
    bytes.length > 4 + type.length &&
    bytes.readUInt32BE(0) === type.length &&
    bytes.toString('latin1', 4, 4 + type.length) === type
  );
}
