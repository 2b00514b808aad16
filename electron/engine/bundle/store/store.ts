/** The metadata files ("documents") of a bundle, in their order in a single-file bundle. */
export const documents = ['oci-layout', 'index.json', 'barque.json', 'barque.json.sig', 'sbom.spdx.json'] as const;
export type DocumentName = (typeof documents)[number];

/** The largest size of a document in bytes. */
export const maxDocumentBytes = 32 * 1024 * 1024;

/** Where a bundle is stored: a directory, or one file in one or more parts. Its content is not trusted. */
export interface Store {
  /** The absolute path that was opened. */
  readonly path: string;
  /**
   * A document, or undefined if there is none with that name.
   * @throws {ProblemError} `bundle.unsafe`, `bundle.unreadable`, `bundle.manifest-invalid` if it is too large
   */
  readonly document: (name: DocumentName, signal: AbortSignal) => Promise<Buffer | undefined>;
  /**
   * Sets the sizes of all blobs by digest; called before the first blob is opened.
   * @throws {ProblemError} `bundle.not-a-bundle`, `bundle.unsafe`, `bundle.file-size`
   */
  readonly setBlobSizes: (sizes: ReadonlyMap<string, number>) => Promise<void>;
  /** The path of a blob or document, for messages. */
  readonly displayPath: (name: string) => string;
  /**
   * Opens a blob; undefined if it is missing. @throws {ProblemError} `bundle.unsafe`, `bundle.unreadable`, `bundle.not-canonical`
   */
  readonly openBlob: (digest: string) => Promise<OpenBlob | undefined>;
  /** Replaces the signatures, which have exactly `signatureSize` bytes. */
  readonly writeSignatures: (bytes: Buffer) => Promise<void>;
  readonly close: () => Promise<void>;
}

/** A blob that can be read at any position. */
export interface OpenBlob {
  /** The real size. */
  readonly size: number;
  /** Where the blob's bytes are in open files, for reading on another thread. Valid until the blob is closed. */
  readonly extents: readonly Extent[];
  /** Fills `into` completely or partly; returns the number of bytes, 0 at the end. */
  readonly read: (into: Buffer, from: number) => Promise<number>;
  readonly close: () => Promise<void>;
}

/** Contiguous bytes in a file that this process has open. */
export interface Extent {
  readonly fd: number;
  readonly from: number;
  readonly size: number;
}

/** The name of a blob in a bundle. Its digest is validated as 64 hexadecimal digits, so path traversal is impossible. */
export const blobName = (digest: string): string => `blobs/sha256/${digest.slice('sha256:'.length)}`;
