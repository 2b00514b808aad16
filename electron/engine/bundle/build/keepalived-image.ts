import { createHash } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { z } from 'zod';
import { repository } from '../../../../shared/components/endpoint/keepalived/repository.ts';
import { type ImagePackage, keepalivedImage, packageUrls } from '../../../../shared/catalog/keepalived-image.ts';
import type { ImagePart } from '../../../../shared/model/bundle.ts';
import { type Arch, digest } from '../../../../shared/model/scalars.ts';
import { type Problem, problem, ProblemError } from '../../../../shared/problems/problem.ts';
import { jsonIn } from '../../../../shared/model/text/json.ts';
import { writeDurably } from '../../util/durable-file.ts';
import type { Cache, Kept, OnBytes } from '../fetch/cache.ts';
import { type Client, shown } from '../fetch/client.ts';
import { type Mirror, placeOfUrl } from '../fetch/mirrors.ts';
import { debFiles } from './deb.ts';
import { gzipped } from './gzip.ts';
import { keepalivedLayer } from './keepalived-layer.ts';

interface Means {
  readonly cache: Cache;
  readonly client: Client;
  readonly mirrors: readonly Mirror[];
  readonly onBytes: OnBytes;
}

const oci = 'application/vnd.oci.image';

/**
 * Makes the Keepalived image from Debian's packages and stores its manifest, configuration and layer in the cache. The same
 * packages give the same bytes.
 * @throws {ProblemError} `build.*`; also `build.corrupt` if the layer does not have the digest in the catalogue
 */
export async function provideKeepalived(arch: Arch, means: Means): Promise<ImagePart> {
  const { cache } = means;
  const { version, contents } = keepalivedImage;
  const { layer: diffId } = contents[arch];
  const layer = await layerOf(arch, means);
  const config = await cache.keep(
    document({
      architecture: arch,
      os: 'linux',
      config: { Env: ['PATH=/usr/sbin:/usr/bin:/sbin:/bin'], Entrypoint: ['/usr/sbin/keepalived'] },
      rootfs: { type: 'layers', diff_ids: [diffId] },
      history: [{ created_by: 'barque bundle build' }],
    }),
  );
  const manifest = await cache.keep(
    document({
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

const document = (value: unknown): Buffer[] => [Buffer.from(JSON.stringify(value))];

const note = z.strictObject({ layer: digest, blob: z.strictObject({ digest, size: z.int().min(0) }) });

/** The compressed layer. The cache remembers it, so that it is neither downloaded nor made again. */
async function layerOf(arch: Arch, means: Means): Promise<Kept> {
  const { cache, onBytes } = means;
  const { layer: wanted } = keepalivedImage.contents[arch];
  const path = join(cache.directory, `${wanted.slice('sha256:'.length)}.layer.json`);
  const before = note.safeParse(jsonIn(await readFile(path, 'utf8').catch(() => ''))).data;
  const present = before?.layer === wanted ? await cache.find(before.blob.digest) : undefined;
  if (present?.size === before?.blob.size && present) {
    onBytes(present.size, 'present');
    return present;
  }
  const layer = await packed(arch, means);
  const made = `sha256:${createHash('sha256').update(layer).digest('hex')}`;
  if (made !== wanted)
    throw new ProblemError(problem('build.corrupt', { url: `the layer of Keepalived's image, ${made}`, expected: wanted }));
  const blob = await cache.keep(gzipped([layer]));
  await writeDurably(path, JSON.stringify({ layer: wanted, blob }), 0o600);
  return blob;
}

/** Downloads the packages and puts the needed files into one archive. */
async function packed(arch: Arch, means: Means): Promise<Buffer> {
  const files = new Map<string, Buffer>();
  for (const one of keepalivedImage.contents[arch].packages) {
    const { url, content } = await fetched(one, means);
    for (const [name, file] of await filesOf(one, content, url)) files.set(name, file);
  }
  return keepalivedLayer(files);
}

/** Downloads a package from Debian, or from Debian's archive if it was replaced there. */
async function fetched(one: ImagePackage, { cache, client, mirrors, onBytes }: Means) {
  const [current, archived] = packageUrls(one, keepalivedImage.snapshot).map((url) => placeOfUrl(url, mirrors));
  if (!current || !archived) throw new Error('a package has two addresses');
  const { digest: of, size } = one;
  await cache.provide({ url: current, digest: of, size }, client, onBytes).catch(async (error: unknown) => {
    const status = Number(failureOf(error)?.['status']);
    // mirrors in object storage answer 403 for what they do not have
    if (![403, 404, 410].includes(status)) throw error;
    return await cache.provide({ url: archived, digest: of, size }, client, onBytes).catch((second: unknown) => {
      const failure = failureOf(second);
      if (!failure) throw second;
      const reason = String(failure['reason'] ?? `HTTP ${String(failure['status'])}`);
      throw new ProblemError(
        problem('build.package-replaced', { url: shown(current), status, snapshot: shown(archived), reason }),
      );
    });
  });
  return { url: shown(current), content: await buffer(cache.read(of)) };
}

/** The details of a download that was refused or got no answer; undefined for any other error. */
const failureOf = (error: unknown): Problem['params'] | undefined =>
  error instanceof ProblemError && ['build.refused', 'build.unreachable'].includes(error.problems[0].code)
    ? error.problems[0].params
    : undefined;

/** The files that the image takes from a package. @throws {ProblemError} `build.malformed` if one is missing */
async function filesOf({ files }: Pick<ImagePackage, 'files'>, deb: Buffer, url: string): Promise<Map<string, Buffer>> {
  const found = new Map<string, Buffer>();
  for await (const { path, content } of debFiles(deb, url))
    for (const [name, from] of Object.entries(files)) if (from === path) found.set(name, content);
  const lacking = Object.keys(files).filter((name) => !found.has(name));
  if (lacking.length === 0) return found;
  throw new ProblemError(problem('build.malformed', { url, reason: `it lacks ${lacking.join(', ')}` }));
}
