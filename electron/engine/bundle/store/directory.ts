import { join } from 'node:path';
import { problem, ProblemError } from '../../../../shared/problems/problem.ts';
import { writeDurably } from '../../util/durable-file.ts';
import { openPlainFile, requirePlainDirectory, unreadable } from '../plain-file.ts';
import { blobName, type DocumentName, maxDocumentBytes, type OpenBlob, type Store } from './store.ts';

/** A bundle in a directory: an OCI image layout. The directory itself may be a symlink, but nothing inside it may be. */
export function directoryStore(path: string): Store {
  return {
    path,
    document: (name, signal) => readDocument(path, name, signal),
    // a directory does not need the blob sizes; this hook only checks that the blob directories are not symlinks
    setBlobSizes: async () => {
      for (const name of ['blobs', join('blobs', 'sha256')]) await requirePlainDirectory(join(path, name));
    },
    displayPath: (name) => join(path, name),
    openBlob: (digest) => openFile(join(path, blobName(digest))),
    writeSignatures: (bytes) => writeDurably(join(path, 'barque.json.sig'), bytes, 0o644),
    close: () => Promise.resolve(),
  };
}

async function openFile(path: string): Promise<OpenBlob | undefined> {
  const opened = await openPlainFile(path);
  if (opened === undefined) return undefined;
  const { file, size } = opened;
  return {
    size,
    extents: [{ fd: file.fd, from: 0, size }],
    read: async (into, from) => (await file.read(into, 0, into.length, from)).bytesRead,
    close: () => file.close(),
  };
}

async function readDocument(dir: string, name: DocumentName, signal: AbortSignal): Promise<Buffer | undefined> {
  signal.throwIfAborted();
  const path = join(dir, name);
  const opened = await openPlainFile(path);
  if (opened === undefined) return undefined;
  try {
    if (opened.size > maxDocumentBytes)
      throw new ProblemError(problem('bundle.manifest-invalid', { path, issues: [`larger than ${maxDocumentBytes} bytes`] }));
    return await opened.file.readFile({ signal });
  } catch (error) {
    signal.throwIfAborted();
    throw unreadable(path, error);
  } finally {
    await opened.file.close();
  }
}
