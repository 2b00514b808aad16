import { commandLine } from '../../model/text/shell-quoting.ts';
import type { ResourceKind } from './resource-kind.ts';
import { blobFile } from './script.ts';

/**
 * A binary from the bundle, or another file that is too large for a `file` resource. `blob` is what is transferred; `installed`
 * is the digest of the file on the host.
 */
export interface BinaryResource {
  readonly kind: 'binary';
  readonly path: string;
  /** 0755 by default. */
  readonly mode?: number;
  readonly blob: { readonly digest: string; readonly size: number; readonly compression: 'none' | 'gzip' };
  readonly installed: string;
  /** A directory on the host with a copy of the file, named by its digest. The blob is sent only if that copy is damaged. */
  readonly store?: string | undefined;
  /** The resource is satisfied if the file at this other path has the content. */
  readonly unlessInstalledAt?: string;
}

export const binary: ResourceKind<BinaryResource> = {
  subject: ({ path }) => path,
  label: { en: 'binary', zh: '程序' },
  format: ({ path, installed }) => `binary ${path} ${installed}`,
  action: { en: 'installs binaries', zh: '安装程序' },
  undoHint: { en: 'Remove the binaries.', zh: '删除程序。' },
  // `install_program` is a shell function of the runbook's script
  shell: ({ path, blob }) => `install_program ${commandLine([path, blobFile(blob.digest), blob.compression])}`,
};
