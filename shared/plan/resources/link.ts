import { commandLine, quoted } from '../../model/text/shell-quoting.ts';
import type { ResourceKind } from './resource-kind.ts';

/** A symbolic link. With `unlessPresent`, anything that exists at the path is left unchanged. */
export interface LinkResource {
  readonly kind: 'link';
  readonly path: string;
  readonly to: string;
  readonly unlessPresent: boolean;
}

export const link: ResourceKind<LinkResource> = {
  subject: ({ path }) => path,
  label: { en: 'link', zh: '符号链接' },
  format: ({ path, to }) => `link ${path} -> ${to}`,
  action: { en: 'creates links', zh: '创建链接' },
  undoHint: { en: 'Remove the links.', zh: '删除链接。' },
  chineseTerms: { target: '指向' },
  shell: ({ path, to, unlessPresent }) =>
    `${unlessPresent ? `[ -e ${quoted(path)} ] || ` : ''}ln -sfn ${commandLine([to, path])}`,
};
