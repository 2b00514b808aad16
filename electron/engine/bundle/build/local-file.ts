import { createReadStream } from 'node:fs';
import { stat } from 'node:fs/promises';
import { basename } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { FAILSAFE_SCHEMA, load } from 'js-yaml';
import { z } from 'zod';
import { podsOf } from '../../../../shared/bundle/pods.ts';
import { pinnedDigest } from '../../../../shared/catalog/digests.ts';
import type { PublishedFile } from '../../../../shared/components/component.ts';
import { chartPart, type FilePart, filePart, largestText } from '../../../../shared/model/bundle.ts';
import { isManifestName } from '../../../../shared/model/scalars.ts';
import { problem, ProblemError, throwAll } from '../../../../shared/problems/problem.ts';
import { objectsIn } from '../../../../shared/text/kubernetes-yaml.ts';
import { reasonOf } from '../../files/durable-file.ts';
import type { Cache, Kept } from '../fetch/cache.ts';
import type { Client } from '../fetch/client.ts';
import { type Mirror, placeOfUrl } from '../fetch/mirrors.ts';
import { gunzipped } from './gzip.ts';
import { isHere } from './program.ts';
import { untar } from './untar.ts';

interface Means {
  readonly cache: Cache;
  readonly client: Client;
  readonly mirrors: readonly Mirror[];
}

const chartFile = z.object({ name: z.string(), version: z.string() });
const largestChartFile = 1024 * 1024;

/** Adds a file of this machine to the bundle. @throws {ProblemError} `build.file-unreadable` */
export async function fileOf(path: string, cache: Cache): Promise<FilePart> {
  const read = await withText({ kind: 'file', name: basename(path), arch: 'any', ...(await kept(path, cache)) }, cache);
  const valid = filePart.safeParse(read);
  if (valid.success) return valid.data;
  throw unreadable(path, 'its name has characters that a part cannot have');
}

/**
 * Adds a manifest that a component is published with. It must have the catalogue's digest, but a mirror on this machine may have one of its own.
 * @throws {ProblemError} `build.*`
 */
export async function publishedFile({ url, licence }: PublishedFile, { cache, client, mirrors }: Means): Promise<FilePart> {
  const digest = pinnedDigest(url);
  if (digest === undefined) throw new Error(`the catalogue has no digest of ${url}`);
  const place = placeOfUrl(url, mirrors);
  const download = async function* () {
    yield (await client.document(place)).bytes;
  };
  const blob = isHere(place) ? await cache.keep(download()) : await cache.provide({ url: place, digest }, client);
  const name = url.slice(url.lastIndexOf('/') + 1);
  return withText({ kind: 'file', name, arch: 'any', ...blob, licence, source: url }, cache);
}

/** Adds the text of a manifest of Kubernetes objects to its part. Other files have none. */
async function withText(part: FilePart, cache: Cache): Promise<FilePart> {
  if (!isManifestName(part.name) || part.size > largestText) return part;
  const text = (await buffer(cache.read(part.digest))).toString('utf8');
  try {
    return objectsIn(text).length > 0 ? { ...part, text } : part;
  } catch {
    return part;
  }
}

/** The images that the pods of these manifests run. @throws {ProblemError} `build.image-name` */
export function imagesNamedIn(files: readonly FilePart[]): string[] {
  const { images, unknown } = podsOf(files.flatMap(({ text }) => (text === undefined ? [] : objectsIn(text))));
  throwAll(unknown.map((image) => problem('build.image-name', { image })));
  return [...images];
}

/**
 * Adds a Helm chart of this machine, with the name and version in its Chart.yaml. @throws {ProblemError} also `build.malformed`
 */
export async function chartOf(path: string, cache: Cache): Promise<z.infer<typeof chartPart>> {
  const blob = await kept(path, cache);
  for await (const { name, size, content } of untar(gunzipped(cache.read(blob.digest), path), path)) {
    if (!/^[^/]+\/Chart\.yaml$/.test(name) || size > largestChartFile) continue;
    const text = (await buffer(content)).toString('utf8');
    let value: unknown;
    try {
      value = load(text, { schema: FAILSAFE_SCHEMA });
    } catch {
      break;
    }
    const says = chartFile.safeParse(value);
    const part = chartPart.safeParse({ kind: 'chart', ...says.data, arch: 'any', ...blob });
    if (part.success) return part.data;
  }
  throw new ProblemError(problem('build.malformed', { url: path, reason: 'no Chart.yaml with a name and a version' }));
}

async function kept(path: string, cache: Cache): Promise<Kept> {
  const stats = await stat(path).catch((error: unknown) => {
    throw unreadable(path, reasonOf(error));
  });
  if (!stats.isFile()) throw unreadable(path, 'not a file');
  async function* content() {
    for await (const chunk of createReadStream(path)) if (Buffer.isBuffer(chunk)) yield chunk;
  }
  return await cache.keep(content());
}

const unreadable = (path: string, reason: string) => new ProblemError(problem('build.file-unreadable', { path, reason }));
