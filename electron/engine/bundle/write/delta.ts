import { Readable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { indexBlobs, type ListedBlob } from '../../../../shared/bundle/blobs.ts';
import { deltaPrefix, isDelta } from '../../../../shared/bundle/delta.ts';
import type { FilePart } from '../../../../shared/model/bundle.ts';
import { problem, ProblemError } from '../../../../shared/problems/problem.ts';
import { type Bundle, withBundle } from '../bundle.ts';
import { digestOf, readDocuments } from '../documents.ts';
import { type DocumentName, documents as documentNames, maxDocumentBytes } from '../store/store.ts';
import { readRawDocuments } from './copy.ts';
import { buildDocuments } from './documents.ts';
import { type WriteOptions, writeBundle } from './write-bundle.ts';

const listBlobs = (manifest: Bundle['manifest']): ReadonlyMap<string, ListedBlob> => {
  const listed = indexBlobs(manifest);
  // `fault` describes an inconsistency in the manifest
  if ('fault' in listed) throw new Error(listed.fault);
  return listed.blobs;
};

const withTwoBundles = <T>(
  one: string,
  other: string,
  signal: AbortSignal,
  work: (one: Bundle, other: Bundle) => Promise<T>,
): Promise<T> => withBundle(one, signal, (first) => withBundle(other, signal, (second) => work(first, second)));

/**
 * Writes a delta: the blobs of the bundle at `path` that the bundle at `base` lacks. The delta is not signed itself, because it
 * contains the full bundle's signature.
 * @returns the paths of the files
 * @throws {ProblemError} `bundle.*`
 */
export const writeDelta = (path: string, base: string, to: string, options: WriteOptions): Promise<string[]> =>
  withTwoBundles(path, base, options.signal, async (bundle, baseBundle) => {
    const documents = [...(await readRawDocuments(path, options.signal))];
    const inMemory = new Map(documents.map(([, bytes]) => [digestOf(bytes), bytes]));
    const file = (name: string, digest: string, size: number): FilePart => ({ kind: 'file', name, arch: 'any', digest, size });
    const parts = [
      ...documents.map(([name, bytes]) => file(deltaPrefix + name, digestOf(bytes), bytes.length)),
      ...[...listBlobs(bundle.manifest)].flatMap(([digest, { size }]) =>
        baseBundle.has(digest) ? [] : [file(digest, digest, size)],
      ),
    ];
    const { kubernetes } = bundle.manifest;
    const contents = {
      documents: buildDocuments(kubernetes, parts, new Date(0).toISOString()),
      blobs: listBlobs({ ...bundle.manifest, parts }),
      open: (digest: string) => (inMemory.has(digest) ? Readable.from([inMemory.get(digest)]) : bundle.open(digest)),
    };
    return writeBundle(to, contents, options);
  });

/**
 * Writes the whole bundle from its delta and `base`, byte for byte as it was built and signed.
 * @returns the paths of the files
 * @throws {ProblemError} `bundle.*`
 */
export const joinDelta = (path: string, base: string, to: string, options: WriteOptions): Promise<string[]> =>
  withTwoBundles(path, base, options.signal, async (delta, baseBundle) => {
    if (!isDelta(delta.manifest)) throw new ProblemError(problem('bundle.no-delta', { path: delta.path }));
    const documents = new Map<DocumentName, Buffer>();
    for (const name of documentNames) {
      const part = delta.manifest.parts.find((one) => one.name === deltaPrefix + name && one.size <= maxDocumentBytes);
      if (!part) continue;
      await delta.verify([part.digest], options);
      documents.set(name, await buffer(Readable.from(delta.open(part.digest))));
    }
    const embedded = {
      path: delta.path,
      document: (name: DocumentName) => Promise.resolve(documents.get(name)),
      displayPath: (name: string) => `${delta.path}:${deltaPrefix}${name}`,
    };
    const { blobs } = await readDocuments(embedded, options.signal);
    const missing = [...blobs].filter(([digest]) => !delta.has(digest) && !baseBundle.has(digest)).map(([, { part }]) => part);
    // `other-base`: the delta was built against a different base bundle
    if (missing.length > 0)
      throw new ProblemError(problem('bundle.other-base', { path: baseBundle.path, parts: [...new Set(missing)] }));
    return writeBundle(
      to,
      { documents, blobs, open: (digest) => (delta.has(digest) ? delta : baseBundle).open(digest) },
      options,
    );
  });
