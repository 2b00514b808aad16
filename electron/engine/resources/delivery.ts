import type { ResourceContext } from './context.ts';
import type { Progress } from './progress.ts';
import { barqueFiles } from '../../../shared/model/layout.ts';

/** The path of a blob in a store of the host. */
export const storePath = (digest: string, store = `${barqueFiles.state}/blobs`): string =>
  `${store}/${digest.replace('sha256:', '')}`;

/**
 * Waits for other hosts to relay these blobs into this host's blob store. False if they must be uploaded from the operator's
 * machine instead: relaying is off (no `blobDeliveries`), or it failed for this host, in which case the step's output says why.
 */
export async function isDelivered(
  digests: readonly string[],
  { blobDeliveries, blobs, node, emit, signal }: Pick<ResourceContext, 'blobDeliveries' | 'blobs' | 'node' | 'emit' | 'signal'>,
  progress: Progress,
): Promise<boolean> {
  if (!blobDeliveries) return false;
  const size = [...new Set(digests)].reduce((sum, digest) => sum + blobs.size(digest), 0);
  let reportProgress: ((bytes: number) => void) | undefined;
  const source = await blobDeliveries.waitForBlobs(node.host, digests, signal, (bytes) =>
    (reportProgress ??= progress.transfer(size))(bytes),
  );
  if (source.from === 'store') return true;
  if (source.why !== undefined) emit({ type: 'step-output', line: `sent from the operator's machine: ${source.why}` });
  return false;
}
