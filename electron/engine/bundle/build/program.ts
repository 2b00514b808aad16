import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { z } from 'zod';
import { pinnedDigest } from '../../../../shared/catalog/digests.ts';
import type { Component } from '../../../../shared/catalog/downloads.ts';
import type { BinaryPart } from '../../../../shared/model/bundle.ts';
import { type Arch, digest } from '../../../../shared/model/scalars.ts';
import { problem, ProblemError } from '../../../../shared/problems/problem.ts';
import { jsonIn } from '../../../../shared/model/text/json.ts';
import { writeDurably } from '../../util/durable-file.ts';
import type { Cache, Kept, OnBytes } from '../fetch/cache.ts';
import { type Client, shown } from '../fetch/client.ts';
import { type Mirror, placeOfUrl } from '../fetch/mirrors.ts';
import { gunzipped, gzipped } from './gzip.ts';
import { untar } from './untar.ts';

/** A component of the catalogue, with version and architecture. */
export interface ProgramRequest {
  readonly component: Component;
  readonly version: string;
  readonly arch: Arch;
}

interface Means {
  readonly cache: Cache;
  readonly client: Client;
  readonly mirrors: readonly Mirror[];
  /** The digests that the operator vouches for. */
  readonly vouched?: ReadonlySet<string>;
  readonly onBytes: OnBytes;
}

interface Provided {
  readonly parts: readonly BinaryPart[];
  /** Where it came from, if only the server's own checksum vouches for it. */
  readonly unpinnedAt?: string;
}

/**
 * Downloads a component, verifies its digest, and extracts its programs.
 * @throws {ProblemError} `build.*`
 */
export async function providePrograms(request: ProgramRequest, means: Means): Promise<Provided> {
  const { component, version, arch } = request;
  const { cache, client, mirrors, onBytes } = means;
  const source = component.url(version, arch);
  const url = placeOfUrl(source, mirrors);
  const expected = await expectedDigest(request, means);
  const download = await cache.provide({ url, digest: expected }, client, onBytes);
  const programs = await (component.programs === 'itself'
    ? packed(cache, [[component.name, download]])
    : extracted(cache, download, component.programs, shown(url)));
  const parts = programs.map(({ name, raw, blob }): BinaryPart => ({
    kind: 'binary',
    name,
    version,
    arch,
    ...blob,
    compression: 'gzip',
    installed: raw,
    licence: component.licence,
    source,
  }));
  const isPinned = expected === pinnedDigest(source) || means.vouched?.has(expected);
  return { parts, ...(!isPinned && { unpinnedAt: shown(url) }) };
}

/**
 * The digest that a download must have: the catalogue's, or else that of the document beside it. Over plain HTTP anybody on the way can change
 * both, so there it counts only if the operator has given it too. A mirror on this machine is the operator's own and may have programs of its own.
 */
async function expectedDigest(
  { component, version, arch }: ProgramRequest,
  { client, mirrors, vouched }: Means,
): Promise<string> {
  const source = component.url(version, arch);
  const url = placeOfUrl(source, mirrors);
  const checksum = component.checksum(version, arch);
  const checksums = placeOfUrl(checksum, mirrors);
  const pinned = isHere(url) ? undefined : pinnedDigest(source);
  if (pinned !== undefined) return pinned;
  const isExposed = checksums.protocol === 'http:' && !isHere(checksums);
  const unproven = new ProblemError(
    problem('build.mirror-unproven', { url: shown(url), program: component.name, version, checksum }),
  );
  if (isExposed && !vouched?.size) throw unproven;
  const fileName = source.slice(source.lastIndexOf('/') + 1);
  const published = checksumIn((await client.document(checksums, {}, 1024 * 1024)).bytes.toString('utf8'), fileName);
  if (published === undefined)
    throw new ProblemError(problem('build.malformed', { url: shown(checksums), reason: `no SHA-256 of ${fileName}` }));
  if (isExposed && !vouched?.has(published)) throw unproven;
  return published;
}

/** Whether a mirror is on this machine. */
export const isHere = ({ hostname }: URL): boolean => /^(localhost|127(\.\d+){3}|\[::1\])$/.test(hostname);

/** Finds the digest of a file in a document with checksums: on the line with its name, or the only digest in the document. */
export function checksumIn(text: string, fileName: string): string | undefined {
  const lines = text.split('\n').flatMap((line) => {
    const [, hex, name = ''] = /^\s*([0-9a-f]{64})(?:\s+[*]?(.*?))?\s*$/i.exec(line) ?? [];
    return hex === undefined ? [] : [{ hex: hex.toLowerCase(), name: name.slice(name.lastIndexOf('/') + 1) }];
  });
  const named = lines.find(({ name }) => name === fileName);
  const [only, ...more] = lines;
  const found = named ?? (more.length === 0 && only?.name === '' ? only : undefined);
  return found && `sha256:${found.hex}`;
}

interface Packed {
  readonly name: string;
  readonly raw: Kept;
  readonly blob: Kept;
}
const kept = z.strictObject({ digest, size: z.int().min(0) });
const note = z.record(z.string(), z.strictObject({ raw: kept, blob: kept }));

/** Extracts programs from an archive by their file names, in any directory. The result is recorded beside the download. */
async function extracted(
  cache: Cache,
  download: Kept,
  wanted: Readonly<Record<string, string>>,
  where: string,
): Promise<Packed[]> {
  return await noted(cache, download, Object.keys(wanted), async () => {
    const names = new Map(Object.entries(wanted).map(([name, file]) => [file, name]));
    const found: [string, Kept][] = [];
    const archive = gunzipped(cache.read(download.digest), where);
    for await (const { name: path, content } of untar(archive, where)) {
      const file = path.slice(path.lastIndexOf('/') + 1);
      const name = names.get(file);
      if (name === undefined) continue;
      names.delete(file);
      found.push([name, await cache.keep(content)]);
      if (names.size === 0) break;
    }
    if (names.size > 0)
      throw new ProblemError(problem('build.malformed', { url: where, reason: `it lacks ${[...names.keys()].join(', ')}` }));
    return found;
  });
}

const packed = (cache: Cache, [program]: readonly [readonly [string, Kept]]): Promise<Packed[]> =>
  noted(cache, program[1], [program[0]], () => Promise.resolve([program]));

/** Compresses programs, unless a record shows that this was done before and all results still exist. */
async function noted(
  cache: Cache,
  { digest: of }: Kept,
  names: readonly string[],
  make: () => Promise<readonly (readonly [string, Kept])[]>,
): Promise<Packed[]> {
  const path = join(cache.directory, `${of.slice('sha256:'.length)}.programs.json`);
  const before = note.safeParse(jsonIn(await readFile(path, 'utf8').catch(() => ''))).data;
  const known = names.flatMap((name) => (before?.[name] ? [{ name, ...before[name] }] : []));
  const there = await Promise.all(known.map(({ blob }) => cache.find(blob.digest)));
  if (known.length === names.length && there.every((found, i) => found?.size === known[i]?.blob.size)) return known;

  const made: Packed[] = [];
  for (const [name, raw] of await make()) {
    made.push({ name, raw, blob: await cache.keep(gzipped(cache.read(raw.digest))) });
  }
  await writeDurably(path, JSON.stringify(Object.fromEntries(made.map(({ name, raw, blob }) => [name, { raw, blob }]))), 0o600);
  return made;
}
