import { quoted } from '../../model/text/shell-quoting.ts';
import type { ResourceKind } from './resource-kind.ts';

/** A directory, owned by root. */
export interface DirectoryResource {
  readonly kind: 'directory';
  readonly path: string;
  readonly mode: number;
}

export const directory: ResourceKind<DirectoryResource> = {
  subject: ({ path }) => path,
  label: { en: 'directory', zh: '目录' },
  format: ({ path, mode }) => `directory ${path} ${mode.toString(8)}`,
  action: { en: 'creates directories', zh: '创建目录' },
  undoHint: { en: 'Remove the newly created directories if they are empty.', zh: '删除新建且为空的目录。' },
  shell: ({ path, mode }) => `mkdir -p ${quoted(path)}\nchmod ${mode.toString(8)} ${quoted(path)}`,
};
