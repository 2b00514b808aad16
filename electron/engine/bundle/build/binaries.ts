import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { z } from 'zod';
import { pinnedDigest } from '../../../../shared/catalog/digests.ts';
import type { BinaryDownload } from '../../../../shared/catalog/downloads.ts';
import type { BinaryPart } from '../../../../shared/model/bundle.ts';
import { type Arch, digest } from '../../../../shared/model/scalars.ts';
import { problem, ProblemError } from '../../../../shared/problems/problem.ts';
import { tryParseJson } from '../../../../shared/model/text/json.ts';
import { writeDurably } from '../../util/durable-file.ts';
import type { Cache, CachedBlob, OnBytes } from '../fetch/cache.ts';
import { type Client, redactUrl } from '../fetch/client.ts';
import { type Mirror, resolveMirrorUrl } from '../fetch/mirrors.ts';
import { gunzipped, gzipped } from './gzip.ts';
import { untar } from './untar.ts';

/** A component of the catalogue, with version and architecture. */
export interface BinaryRequest {
  readonly component: BinaryDownload;
  readonly version: string;
  readonly arch: Arch;
}

interface Dependencies {
  readonly cache: Cache;
  readonly client: Client;
  readonly mirrors: readonly Mirror[];
  /** The checksums that the user supplied. */
  readonly trustedChecksums?: ReadonlySet<string>;
  readonly onBytes: OnBytes;
}

interface DownloadedBinaries {
  readonly parts: readonly BinaryPart[];
  /** The download URL, if only the server's own checksum verified it. */
  readonly unpinnedAt?: string;
}

/**
 * Downloads a component, verifies its digest, and extracts its binaries.
 * @throws {ProblemError} `build.*`
 */
export async function provideBinaries(request: BinaryRequest, deps: Dependencies): Promise<DownloadedBinaries> {
  const { component, version, arch } = request;
  const { cache, client, mirrors, onBytes } = deps;
  const source = component.url(version, arch);
  const url = resolveMirrorUrl(source, mirrors);
  const expected = await expectedDigest(request, deps);
  const download = await cache.provide({ url, digest: expected }, client, onBytes);
  // `itself` means that the download is the binary, not an archive
  const binaries = await (component.programs === 'itself'
    ? compressCached(deps, download, [component.name], () => Promise.resolve([[component.name, download]]))
    : extractBinaries(deps, download, component.programs, redactUrl(url)));
  const parts = binaries.map(({ name, raw, blob }): BinaryPart => ({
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
  const isPinned = expected === pinnedDigest(source) || deps.trustedChecksums?.has(expected);
  return { parts, ...(!isPinned && { unpinnedAt: redactUrl(url) }) };
}

/**
 * The digest that a download must have: pinned in the catalogue, or else read from the published checksum file. Over plain HTTP
 * a man in the middle can change both the download and that file, so the digest must also be in `trustedChecksums`. A loopback
 * mirror is the user's own and may serve custom binaries.
 */
async function expectedDigest(
  { component, version, arch }: BinaryRequest,
  { client, mirrors, trustedChecksums }: Dependencies,
): Promise<string> {
  const source = component.url(version, arch);
  const url = resolveMirrorUrl(source, mirrors);
  const checksum = component.checksum(version, arch);
  const checksums = resolveMirrorUrl(checksum, mirrors);
  const pinned = isLoopbackUrl(url) ? undefined : pinnedDigest(source);
  if (pinned !== undefined) return pinned;
  const isPlainHttp = checksums.protocol === 'http:' && !isLoopbackUrl(checksums);
  const untrustedChecksumError = new ProblemError(
    problem('build.mirror-unproven', { url: redactUrl(url), program: component.name, version, checksum }),
  );
  if (isPlainHttp && !trustedChecksums?.size) throw untrustedChecksumError;
  const fileName = source.slice(source.lastIndexOf('/') + 1);
  const published = findChecksum((await client.document(checksums, {}, 1024 * 1024)).bytes.toString('utf8'), fileName);
  if (published === undefined)
    throw new ProblemError(
      problem('build.malformed', { url: redactUrl(checksums), reason: `no SHA-256 checksum for ${fileName}` }),
    );
  if (isPlainHttp && !trustedChecksums?.has(published)) throw untrustedChecksumError;
  return published;
}

/** Whether a URL points at this machine. */
export const isLoopbackUrl = ({ hostname }: URL): boolean => /^(localhost|127(\.\d+){3}|\[::1\])$/.test(hostname);

/** Finds the digest of a file in a document with checksums: on the line with its name, or the only digest in the document. */
export function findChecksum(text: string, fileName: string): string | undefined {
  const lines = text.split('\n').flatMap((line) => {
    const [, hex, name = ''] = /^\s*([0-9a-f]{64})(?:\s+[*]?(.*?))?\s*$/i.exec(line) ?? [];
    return hex === undefined ? [] : [{ hex: hex.toLowerCase(), name: name.slice(name.lastIndexOf('/') + 1) }];
  });
  const named = lines.find(({ name }) => name === fileName);
  const [only, ...more] = lines;
  const found = named ?? (more.length === 0 && only?.name === '' ? only : undefined);
  return found && `sha256:${found.hex}`;
}

interface PackedBinary {
  readonly name: string;
  /** The uncompressed binary. */
  readonly raw: CachedBlob;
  /** The gzipped binary, as the bundle stores it. */
  readonly blob: CachedBlob;
}
const blobSchema = z.strictObject({ digest, size: z.int().min(0) });
const packedRecord = z.record(z.string(), z.strictObject({ raw: blobSchema, blob: blobSchema }));

/** Extracts binaries from an archive by their file names, in any directory. The result is recorded beside the download. */
async function extractBinaries(
  deps: Dependencies,
  download: CachedBlob,
  fileNames: Readonly<Record<string, string>>,
  sourceUrl: string,
): Promise<PackedBinary[]> {
  const { cache } = deps;
  return await compressCached(deps, download, Object.keys(fileNames), async () => {
    const names = new Map(Object.entries(fileNames).map(([name, file]) => [file, name]));
    const found: [string, CachedBlob][] = [];
    const archive = gunzipped(cache.read(download.digest), sourceUrl);
    for await (const { name: path, content } of untar(archive, sourceUrl)) {
      const file = path.slice(path.lastIndexOf('/') + 1);
      const name = names.get(file);
      if (name === undefined) continue;
      names.delete(file);
      found.push([name, await cache.store(content)]);
      if (names.size === 0) break;
    }
    if (names.size > 0)
      throw new ProblemError(problem('build.malformed', { url: sourceUrl, reason: `it lacks ${[...names.keys()].join(', ')}` }));
    return found;
  });
}

/** Compresses binaries, unless the cache still has all results of an earlier build. */
async function compressCached(
  { cache, client }: Dependencies,
  { digest: downloadDigest }: CachedBlob,
  names: readonly string[],
  extract: () => Promise<readonly (readonly [string, CachedBlob])[]>,
): Promise<PackedBinary[]> {
  // not `.programs.json`: releases up to 0.4.0 may have made those from a damaged download
  const path = join(cache.directory, `${downloadDigest.slice('sha256:'.length)}.binaries.json`);
  const recorded = packedRecord.safeParse(tryParseJson(await readFile(path, 'utf8').catch(() => ''))).data;
  const recordedBinaries = names.flatMap((name) => (recorded?.[name] ? [{ name, ...recorded[name] }] : []));
  const cached = await Promise.all(recordedBinaries.map(({ blob }) => cache.find(blob.digest, client.signal)));
  if (recordedBinaries.length === names.length && cached.every((found, i) => found?.size === recordedBinaries[i]?.blob.size))
    return recordedBinaries;

  const results: PackedBinary[] = [];
  for (const [name, raw] of await extract()) {
    results.push({ name, raw, blob: await cache.store(gzipped(cache.read(raw.digest))) });
  }
  await writeDurably(
    path,
    JSON.stringify(Object.fromEntries(results.map(({ name, raw, blob }) => [name, { raw, blob }]))),
    0o600,
  );
  return results;
}
