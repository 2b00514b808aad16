import { commandLine, quoted } from '../../model/text/shell-quoting.ts';
import type { ResourceKind } from './resource-kind.ts';

/** Moves `from` to `to` within one file system. It does nothing if `from` is missing, or if `to` exists and is not replaced. */
export interface MovedPathResource {
  readonly kind: 'moved-path';
  readonly from: string;
  readonly to: string;
  /** Only for files. */
  readonly replaces?: true;
}

export const movedPath: ResourceKind<MovedPathResource> = {
  subject: ({ to }) => to,
  label: { en: 'move to', zh: '移动到' },
  format: ({ from, to }) => `moved ${from} -> ${to}`,
  action: { en: 'moves files and directories', zh: '移动文件和目录' },
  undoHint: { en: 'Move the files and directories back.', zh: '移回原处。' },
  shell: ({ from, to, replaces }) =>
    `if [ -e ${quoted(from)} ]${replaces ? '' : ` && [ ! -e ${quoted(to)} ]`}; then ${commandLine(['mv', from, to])}; fi`,
};
