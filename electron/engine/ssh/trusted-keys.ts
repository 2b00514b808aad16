import { parseKnownHostLines, readKnownHostLines } from './host-keys.ts';
import { findHostEntries, type KnownHost } from './known-hosts.ts';

interface SshAddress {
  readonly address: string;
  readonly port: number;
}

export const hostId = ({ address, port }: SshAddress): string => `[${address}]:${port}`;

/** Reads a known_hosts file. The lookup returns the trusted keys of the first address that has an entry. */
export async function readTrustedKeys(
  file: string,
): Promise<(...addresses: readonly SshAddress[]) => { type: string; key: string }[]> {
  const entries = parseKnownHostLines(await readKnownHostLines(file));
  const revoked = new Set(entries.filter(({ marker }) => marker === '@revoked').map(({ key }) => key));
  const isTrusted = ({ marker, key }: KnownHost) => marker === undefined && !revoked.has(key);
  return (...addresses) =>
    (addresses.map((one) => findHostEntries(entries, hostId(one)).filter(isTrusted)).find(({ length }) => length > 0) ?? []).map(
      ({ type, key }) => ({ type, key }),
    );
}
