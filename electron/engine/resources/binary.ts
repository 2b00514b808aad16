import { layout } from '../../../shared/model/layout.ts';
import type { BinaryResource } from '../../../shared/plan/resources/binary.ts';
import { uploadBlob, install, unpack } from '../node/verbs.ts';
import type { ResourceContext } from './context.ts';
import { isDelivered, storePath } from './delivery.ts';
import { classifyOwnership } from './documents.ts';
import { differs, type DiffInput, type BatchedHandler } from './kind.ts';
import { diffFileAttributes, observedPath } from './path-state.ts';
import type { Progress } from './progress.ts';

const modeOf = ({ mode = 0o755 }: BinaryResource): number => mode;
/** The blob store on the target's file system, if that is not the default store. */
const storeOf = ({ path, store }: BinaryResource): string | undefined =>
  store ?? (path.startsWith('/opt/') ? layout.programStore : undefined);

/** Installs an executable from the host's content-addressed blob store. `installed` is the digest of the uncompressed file. */
export const binary: BatchedHandler<BinaryResource> = {
  probes: (resource) => ({
    paths: [resource.path, storePath(resource.installed, storeOf(resource))].concat(resource.unlessInstalledAt ?? []),
  }),
  differences: (resource, current) => {
    const other = resource.unlessInstalledAt === undefined ? undefined : observedPath(current, resource.unlessInstalledAt);
    if (other?.type === 'file' && other.digest === resource.installed) return [];
    const state = observedPath(current, resource.path);
    const found = diffFileAttributes('file', state, modeOf(resource));
    return state.type === 'file' ? [...found, ...differs('content', state.digest, resource.installed)] : found;
  },
  blobs: (resource) => (resource.store === undefined ? [resource.blob.digest] : []),
  changes: (resource) => [
    install(resource.path, resource.installed, classifyOwnership(resource.path), modeOf(resource), storeOf(resource)),
  ],
  upload: (resource, current) =>
    isStored(resource, current)
      ? undefined
      : {
          content: storePath(resource.installed, storeOf(resource)),
          buildRequest: (context, progress) => buildUploadRequest(resource, context, progress),
        },
};

/** Whether the host's blob store already has the binary, under any name. */
const isStored = (resource: BinaryResource, current: DiffInput): boolean => {
  const state = observedPath(current, storePath(resource.installed, storeOf(resource)));
  return state.type === 'file' && state.digest === resource.installed && state.mode === modeOf(resource);
};

/** Puts a binary into the host's store: from a blob that was delivered there, or from the operator's machine. */
async function buildUploadRequest(resource: BinaryResource, context: ResourceContext, progress: Progress) {
  const { blob: source, installed } = resource;
  const { digest, size, compression } = source;
  if (await isDelivered([digest], context, progress)) return unpack(digest, compression, installed, storeOf(resource));
  const open = () => context.blobs.open(digest);
  return uploadBlob(installed, compression, { size, open, progress: progress.transfer(size) }, storeOf(resource));
}
