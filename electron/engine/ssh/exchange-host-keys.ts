import { readFile } from 'node:fs/promises';
import { problem, ProblemError } from '../../../shared/problems/problem.ts';
import { readIfExists, fsErrorReason } from '../util/durable-file.ts';
import { changeKnownHosts, parseKnownHostLines, fingerprint, formatKnownHost, readKnownHostLines } from './host-keys.ts';
import { findHostEntries, isHashed, isValidHostKey, type KnownHost, plainNames, chooseSalt } from './known-hosts.ts';

/** The largest size of a known_hosts file in bytes; one with thousands of hosts has some MB. */
const maxFileBytes = 16 * 1024 * 1024;

/** The result of importing a file. */
export interface HostKeyImportResult {
  /** The number of newly trusted keys. */
  readonly added: number;
  /** The number of keys that were trusted before. */
  readonly known: number;
  /** The number of ignored lines: patterns, certificate authorities, revocations, damaged keys. */
  readonly skipped: number;
  /** Hosts with another known key, which was not replaced. */
  readonly conflicts: readonly string[];
}

/**
 * Trusts the host keys of an OpenSSH known_hosts file by adding them to the workspace's known_hosts. Plain names are hashed;
 * hashed names are kept as they are.
 * @throws {ProblemError} `workspace.unusable`
 */
export async function importHostKeys(workspaceFile: string, from: string): Promise<HostKeyImportResult> {
  const text = await readFile(from, 'utf8').catch((error: unknown) => Promise.reject(unreadable(from, fsErrorReason(error))));
  if (text.length > maxFileBytes) throw unreadable(from, `${text.length} bytes`);
  const importedLines = text.split('\n').filter((line) => line.trim() !== '' && !line.trim().startsWith('#'));
  let result: HostKeyImportResult = { added: 0, known: 0, skipped: 0, conflicts: [] };
  await changeKnownHosts(workspaceFile, (lines) => {
    let [known, skipped] = [0, 0];
    const conflicts = new Set<string>();
    const existing = parseKnownHostLines(lines);
    const salt = chooseSalt(existing);
    const added = new Set<string>();
    const existingLines = new Set(existing.map(({ hosts, type, key }) => `${hosts} ${type} ${key}`));
    for (const line of importedLines) {
      const [entry] = parseKnownHostLines([line]);
      const names = entry === undefined ? undefined : hostNames(entry);
      if (entry === undefined || names === undefined) {
        skipped++;
        continue;
      }
      for (const name of names) {
        const { type, key } = entry;
        const newLine = isHashed(name) ? `${name} ${type} ${key}` : formatKnownHost(name, type, key, salt);
        const hostEntries = isHashed(name) ? [] : findHostEntries(existing, name).filter((e) => e.marker === undefined);
        if (existingLines.has(newLine) || added.has(newLine) || hostEntries.some((e) => e.type === type && e.key === key))
          known++;
        else if (hostEntries.some((e) => e.type === type)) conflicts.add(name);
        else added.add(newLine);
      }
    }
    result = { added: added.size, known, skipped, conflicts: [...conflicts].sort() };
    return added.size === 0 ? undefined : [...lines, ...added];
  });
  return result;
}

/** The host names of an entry; undefined if it is not a plain entry for single hosts. */
function hostNames(entry: KnownHost): readonly string[] | undefined {
  if (entry.marker !== undefined || !isValidHostKey(entry)) return undefined;
  return isHashed(entry.hosts) ? [entry.hosts] : plainNames(entry.hosts);
}

/** The workspace's host keys as lines of a known_hosts file. */
export const exportHostKeys = async (workspaceFile: string): Promise<readonly string[]> =>
  parseKnownHostLines(await readKnownHostLines(workspaceFile)).flatMap(({ marker, hosts, type, key }) =>
    marker === undefined ? [`${hosts} ${type} ${key}`] : [],
  );

/** Adds the workspace's host keys to an OpenSSH known_hosts file, whose other lines stay. Returns the number of added keys. */
export async function exportHostKeysTo(workspaceFile: string, to: string): Promise<number> {
  const workspaceKeys = await exportHostKeys(workspaceFile);
  let added = 0;
  const add = (lines: readonly string[]) => {
    const existingLines = new Set(lines);
    const missing = workspaceKeys.filter((line) => !existingLines.has(line));
    added = missing.length;
    return added === 0 ? undefined : [...lines, ...missing];
  };
  // the operator's own file can be anywhere, so the workspace's ownership checks do not apply
  await changeKnownHosts(to, add, readIfExists);
  return added;
}

/** A trusted host key. */
export interface TrustedKey {
  /** The host's name in the file; undefined if it is hashed and belongs to none of the given hosts. */
  readonly host: string | undefined;
  readonly type: string;
  readonly fingerprint: string;
}

/** All trusted keys. Hashed names are resolved if they are among `hosts` (`[address]:port`). */
export async function listHostKeys(workspaceFile: string, hosts: readonly string[]): Promise<readonly TrustedKey[]> {
  const entries = parseKnownHostLines(await readKnownHostLines(workspaceFile)).filter(({ marker }) => marker === undefined);
  const names = new Map(hosts.flatMap((host) => findHostEntries(entries, host).map((entry) => [entry, host] as const)));
  return entries.map((entry) => ({
    host: names.get(entry) ?? (isHashed(entry.hosts) ? undefined : entry.hosts),
    type: entry.type,
    fingerprint: fingerprint(entry.key),
  }));
}

const unreadable = (path: string, reason: string) => new ProblemError(problem('workspace.unusable', { path, reason }));
