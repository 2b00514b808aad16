import { Readable } from 'node:stream';
import { problem, ProblemError } from '../../../../../shared/problems/problem.ts';
import { type Client, clientFromFetch } from '../../fetch/client.ts';
import { openHashStreams } from '../../hash/hash-streams.ts';
import type { Origin } from '../origin.ts';
import { type IsoImage, openIso } from './image.ts';

/** The checksums that the user supplied for an ISO image. Without any, its repositories have to be signed. */
export type Checksums = ReadonlySet<string>;

/** The OS installation images (ISOs) from which a bundle build takes packages; each is opened and hashed once. */
export interface IsoCache {
  /**
   * The repositories in an image: every suite below `dists` with a Release file, and every top-level directory (or the root) with
   * `repodata`.
   * @throws {ProblemError} `build.iso-malformed`, `build.iso-other`, `build.iso-no-repository`
   */
  readonly repositories: (path: string, sums: Checksums) => Promise<readonly IsoRepository[]>;
  readonly close: () => Promise<void>;
}

export type IsoRepository =
  { readonly kind: 'deb'; readonly suite: string; readonly origin: Origin } | { readonly kind: 'rpm'; readonly origin: Origin };

const checksumMismatchError = (path: string, actualDigest: string, checksumCount: number) =>
  new ProblemError(problem('build.iso-other', { path, found: actualDigest, given: checksumCount }));
const unauthenticatedImageError = (path: string, missingSignature: string) =>
  new ProblemError(problem('build.iso-unproven', { path, lacks: missingSignature }));
const fileNotFoundError = (path: string, file: string) => new ProblemError(problem('build.iso-lacks', { path, file }));

export function openIsoCache(signal: AbortSignal): IsoCache {
  const opened: IsoImage[] = [];
  const images = new Map<string, Promise<{ readonly image: IsoImage; readonly digest: () => Promise<string> }>>();

  async function openImage(path: string) {
    const image = await openIso(path);
    opened.push(image);
    let digest: Promise<string> | undefined;
    return { image, digest: () => (digest ??= hashImage(image, signal)) };
  }
  function getImage(path: string) {
    const image = images.get(path) ?? openImage(path);
    images.set(path, image);
    return image;
  }
  return {
    repositories: async (path, sums) => {
      const { image, digest } = await getImage(path);
      const isVerified = sums.size > 0;
      if (isVerified && !sums.has(await digest())) throw checksumMismatchError(path, await digest(), sums.size);
      const found = await findRepositories(image, isVerified, signal);
      if (found.length === 0) throw new ProblemError(problem('build.iso-no-repository', { path }));
      return found;
    },
    close: async () => {
      for (const image of opened) await image.close();
    },
  };
}

async function hashImage({ extent, path }: IsoImage, signal: AbortSignal): Promise<string> {
  const streams = openHashStreams(1, extent.size, signal);
  try {
    return await streams.digestOf([extent], () => undefined);
  } catch (error) {
    signal.throwIfAborted();
    throw new ProblemError(
      problem('build.iso-malformed', { path, reason: error instanceof Error ? error.message : String(error) }),
    );
  } finally {
    await streams.end();
  }
}

async function findRepositories(image: IsoImage, isVerified: boolean, signal: AbortSignal): Promise<IsoRepository[]> {
  const found: IsoRepository[] = [];
  for (const [suite, { isDirectory }] of await image.list('dists'))
    if (isDirectory && (await image.find(`dists/${suite}/Release`)))
      found.push({ kind: 'deb', suite, origin: isoOrigin(image, '', isVerified, signal) });
  for (const directory of ['', ...(await image.list('/')).keys()])
    if (await image.find(`${directory}/repodata/repomd.xml`))
      found.push({ kind: 'rpm', origin: isoOrigin(image, directory, isVerified, signal) });
  return found;
}

/** A directory of an image as the source of a repository. */
function isoOrigin(image: IsoImage, directory: string, isVerified: boolean, signal: AbortSignal): Origin {
  const base = `iso:///${[image.name, directory].filter((one) => one !== '').join('/')}`;
  const url = (path: string) => new URL(`${base}/${path}`.split('/').map(encodeSegment).join('/'));
  return {
    base,
    url,
    client: isoClient(image, signal),
    isLocal: true,
    isChecksumVerified: isVerified,
    has: async (path) => (await image.find(`${directory}/${path}`)) !== undefined,
    unverifiedError: (missingSignature) => unauthenticatedImageError(image.path, missingSignature),
  };
}

/** Percent-encodes a URL segment, except the first, which is the scheme. */
const encodeSegment = (segment: string, index: number): string => (index === 0 ? segment : encodeURIComponent(segment));

/** Answers requests like a web server with the files of the image. */
function isoClient(image: IsoImage, signal: AbortSignal): Client {
  return clientFromFetch(async (url, headers) => {
    signal.throwIfAborted();
    // the first path segment is the ISO's file name
    const path = url.pathname.split('/').slice(2).map(decodeURIComponent).join('/');
    const entry = await image.find(path);
    if (!entry || entry.isDirectory) throw fileNotFoundError(image.path, path);
    const from = Number(/^bytes=(\d+)-$/.exec(headers?.['range'] ?? '')?.[1] ?? 0);
    return {
      status: from > 0 ? 206 : 200,
      headers: { 'content-length': String(Math.max(0, entry.size - from)) },
      body: Readable.from(image.read(entry, from)),
    };
  }, signal);
}
