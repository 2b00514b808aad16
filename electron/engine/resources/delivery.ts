import type { ResourceContext } from './context.ts';
import type { Progress } from './progress.ts';
import { barqueFiles } from '../../../shared/model/layout.ts';

/** The path of a blob in a store of the host. */
export const storePath = (digest: string, store = `${barqueFiles.state}/blobs`): string =>
  `${store}/${digest.replace('sha256:', '')}`;

/**
 * Whether the host's store has all of these blobs, after waiting for those in transit. False if they must be sent from the
 * operator's machine; if the other hosts relay theirs, the reason is reported.
 */
export async function isDelivered(
  digests: readonly string[],
  { supply, blobs, node, emit, signal }: Pick<ResourceContext, 'supply' | 'blobs' | 'node' | 'emit' | 'signal'>,
  progress: Progress,
): Promise<boolean> {
  if (!supply) return false;
  const size = [...new Set(digests)].reduce((sum, digest) => sum + blobs.size(digest), 0);
  let reportProgress: ((bytes: number) => void) | undefined;
  const source = await supply.waitForBlobs(node.host, digests, signal, (bytes) =>
    (reportProgress ??= progress.transfer(size))(bytes),
  );
  if (source.from === 'store') return true;
  if (source.why !== undefined) emit({ type: 'step-output', line: `sent from the operator's machine: ${source.why}` });
  return false;
}
