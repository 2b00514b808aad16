import { createHash } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { z } from 'zod';
import { repository } from '../../../../shared/components/load-balancer/repository.ts';
import { type ImagePackage, keepalivedImage, packageUrls } from '../../../../shared/catalog/keepalived-image.ts';
import type { ImagePart } from '../../../../shared/model/bundle.ts';
import { type Arch, digest } from '../../../../shared/model/scalars.ts';
import { type Problem, problem, ProblemError } from '../../../../shared/problems/problem.ts';
import { tryParseJson } from '../../../../shared/model/text/json.ts';
import { writeDurably } from '../../util/durable-file.ts';
import type { Cache, CachedBlob, OnBytes } from '../fetch/cache.ts';
import { type Client, redactUrl } from '../fetch/client.ts';
import { type Mirror, resolveMirrorUrl } from '../fetch/mirrors.ts';
import { debFiles } from './deb.ts';
import { gzipped } from './gzip.ts';
import { keepalivedLayer } from './keepalived-layer.ts';

interface Dependencies {
  readonly cache: Cache;
  readonly client: Client;
  readonly mirrors: readonly Mirror[];
  readonly onBytes: OnBytes;
}

const oci = 'application/vnd.oci.image';

/**
 * Builds the Keepalived image from Debian's packages and stores its manifest, configuration and layer in the cache. The same
 * packages give the same bytes.
 * @throws {ProblemError} `build.*`; also `build.corrupt` if the layer does not have the digest in the catalogue
 */
export async function provideKeepalived(arch: Arch, deps: Dependencies): Promise<ImagePart> {
  const { cache } = deps;
  const { version, contents } = keepalivedImage;
  const { layer: diffId } = contents[arch];
  const layer = await provideLayer(arch, deps);
  const config = await cache.store(
    jsonBlob({
      architecture: arch,
      os: 'linux',
      config: { Env: ['PATH=/usr/sbin:/usr/bin:/sbin:/bin'], Entrypoint: ['/usr/sbin/keepalived'] },
      rootfs: { type: 'layers', diff_ids: [diffId] },
      history: [{ created_by: 'barque bundle build' }],
    }),
  );
  const manifest = await cache.store(
    jsonBlob({
      schemaVersion: 2,
      mediaType: `${oci}.manifest.v1+json`,
      config: { mediaType: `${oci}.config.v1+json`, ...config },
      layers: [{ mediaType: `${oci}.layer.v1.tar+gzip`, ...layer }],
    }),
  );
  return {
    kind: 'image',
    name: `${repository}:${version}`,
    arch,
    ...manifest,
    blobs: [config, layer],
    source: 'https://packages.debian.org/bookworm/keepalived',
    licence: 'GPL-2.0-or-later',
  };
}

const jsonBlob = (value: unknown): Buffer[] => [Buffer.from(JSON.stringify(value))];

const layerRecord = z.strictObject({ layer: digest, blob: z.strictObject({ digest, size: z.int().min(0) }) });

/** Builds the compressed layer, or reuses it from the cache. */
async function provideLayer(arch: Arch, deps: Dependencies): Promise<CachedBlob> {
  const { cache, onBytes } = deps;
  const { layer: expectedDigest } = keepalivedImage.contents[arch];
  const path = join(cache.directory, `${expectedDigest.slice('sha256:'.length)}.layer.json`);
  const recorded = layerRecord.safeParse(tryParseJson(await readFile(path, 'utf8').catch(() => ''))).data;
  const cached = recorded?.layer === expectedDigest ? await cache.find(recorded.blob.digest, deps.client.signal) : undefined;
  if (cached?.size === recorded?.blob.size && cached) {
    onBytes(cached.size, 'present');
    return cached;
  }
  const layer = await buildLayer(arch, deps);
  const actual = `sha256:${createHash('sha256').update(layer).digest('hex')}`;
  if (actual !== expectedDigest)
    throw new ProblemError(
      problem('build.corrupt', { url: `the layer of Keepalived's image, ${actual}`, expected: expectedDigest }),
    );
  const blob = await cache.store(gzipped([layer]));
  await writeDurably(path, JSON.stringify({ layer: expectedDigest, blob }), 0o600);
  return blob;
}

/** Downloads the packages and puts the needed files into one archive. */
async function buildLayer(arch: Arch, deps: Dependencies): Promise<Buffer> {
  const files = new Map<string, Buffer>();
  const failedHosts = new Set<string>();
  for (const debPackage of keepalivedImage.contents[arch].packages) {
    const { url, content } = await fetchPackage(debPackage, deps, failedHosts);
    for (const [name, file] of await extractFiles(debPackage, content, url)) files.set(name, file);
  }
  return keepalivedLayer(files);
}

/**
 * Downloads a package from Debian, or from Debian's snapshot archive if a newer version has replaced the package. Few mirrors
 * have that archive, so the archive itself is the last resort: the digest is pinned.
 * @param failedHosts the hosts that have failed as the archive; they are tried last, because each attempt may take minutes
 */
async function fetchPackage(
  debPackage: ImagePackage,
  { cache, client, mirrors, onBytes }: Dependencies,
  failedHosts: Set<string>,
) {
  const [currentUrl, snapshotUrl] = packageUrls(debPackage, keepalivedImage.snapshot);
  const { digest: packageDigest, size } = debPackage;
  const download = async (url: URL) => {
    await cache.provide({ url, digest: packageDigest, size }, client, onBytes);
    return { url: redactUrl(url), content: await buffer(cache.read(packageDigest)) };
  };
  const current = resolveMirrorUrl(currentUrl, mirrors);
  return await download(current).catch(async (error: unknown) => {
    const status = Number(downloadFailure(error)?.['status']);
    // mirrors in object storage answer 403 for what they do not have
    if (![403, 404, 410].includes(status)) throw error;
    const archives = [...new Set([resolveMirrorUrl(snapshotUrl, mirrors).href, new URL(snapshotUrl).href])]
      .map((href) => new URL(href))
      .toSorted((a, b) => Number(failedHosts.has(a.host)) - Number(failedHosts.has(b.host)));
    const failures: ArchiveFailure[] = [];
    for (const url of archives) {
      try {
        return await download(url);
      } catch (archiveError) {
        if (!(archiveError instanceof ProblemError)) throw archiveError;
        failedHosts.add(url.host);
        failures.push({ url, error: archiveError });
      }
    }
    throw replacedError(current, status, failures);
  });
}

interface ArchiveFailure {
  readonly url: URL;
  readonly error: ProblemError;
}

/** Names every archive that was tried. A failure of another kind, such as a wrong digest, is returned as it is. */
function replacedError(current: URL, status: number, failures: readonly ArchiveFailure[]): ProblemError {
  const other = failures.find(({ error }) => !downloadFailure(error));
  if (other) return other.error;
  const [first = { snapshot: '', reason: '' }, ...later] = failures.map(({ url, error }) => {
    const { reason, status: archiveStatus } = error.problems[0].params;
    return { snapshot: redactUrl(url), reason: String(reason ?? `HTTP ${String(archiveStatus)}`) };
  });
  const evidence = later.map(({ snapshot, reason }) => `${snapshot}: ${reason}`);
  const params = { url: redactUrl(current), status, ...first };
  return new ProblemError(problem('build.package-replaced', params, evidence.length > 0 ? { evidence } : {}));
}

/** The details of a download that was refused or got no answer; undefined for any other error. */
const downloadFailure = (error: unknown): Problem['params'] | undefined =>
  error instanceof ProblemError && ['build.refused', 'build.unreachable'].includes(error.problems[0].code)
    ? error.problems[0].params
    : undefined;

/** The files that the image takes from a package. @throws {ProblemError} `build.malformed` if a file is missing */
async function extractFiles({ files }: Pick<ImagePackage, 'files'>, deb: Buffer, url: string): Promise<Map<string, Buffer>> {
  const found = new Map<string, Buffer>();
  for await (const { path, content } of debFiles(deb, url))
    for (const [name, from] of Object.entries(files)) if (from === path) found.set(name, content);
  const missing = Object.keys(files).filter((name) => !found.has(name));
  if (missing.length === 0) return found;
  throw new ProblemError(problem('build.malformed', { url, reason: `it lacks ${missing.join(', ')}` }));
}
