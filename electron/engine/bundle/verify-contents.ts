import { listBlobDigests } from '../../../shared/bundle/blobs.ts';
import type { Bundle, VerifyOptions } from './bundle.ts';
import { isTrusted } from './signature/trust.ts';
import { verifyImages } from './verify-images.ts';
import { compressedBytes, verifyBinaries } from './verify-binaries.ts';

/** What was verified besides the digests of blobs and the completeness of images. */
export interface Verified {
  /** Whether binaries were decompressed and compared with the manifest. */
  readonly programs: boolean;
}

/**
 * Verifies a whole bundle: every blob has its digest, every image is complete, and every binary matches the manifest after it is
 * decompressed. The last check is skipped if a trusted key signed the bundle, unless the option `programs` forces it.
 * @throws {ProblemError} `bundle.*`
 */
export const verifyWholeBundle = (bundle: Bundle, options: VerifyOptions & { readonly programs?: boolean }): Promise<Verified> =>
  verifyRequiredBlobs(bundle, listBlobDigests(bundle.manifest), options);

/**
 * Verifies the blobs that a run needs, before any host changes. If no trusted key signed the bundle, its binaries are
 * decompressed here, so that a decompression bomb never reaches a host.
 * @throws {ProblemError} `bundle.*`
 */
export async function verifyRequiredBlobs(
  bundle: Bundle,
  needed: readonly string[],
  { signal, onProgress, programs: forceBinaryCheck = false }: VerifyOptions & { readonly programs?: boolean },
): Promise<Verified> {
  const digests = new Set(needed);
  const checksBinaries = forceBinaryCheck || !(await isTrusted(bundle));
  const compressedTotal = checksBinaries ? compressedBytes(bundle, digests) : 0;
  const blobBytes = [...digests].reduce((sum, digest) => sum + bundle.size(digest), 0);
  const report = (done: number) => onProgress?.({ done, total: blobBytes + compressedTotal });
  await bundle.verify(digests, { signal, onProgress: ({ done }) => report(done) });
  await verifyImages(bundle, digests, signal);
  if (checksBinaries) await verifyBinaries(bundle, digests, { signal, onBytes: (done) => report(blobBytes + done) });
  return { programs: checksBinaries };
}
