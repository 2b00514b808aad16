import { commandLine, quoted } from '../../model/text/shell-quoting.ts';
import type { ResourceKind } from './resource-kind.ts';

/**
 * A block of lines between markers in a shared file, such as /etc/hosts. The rest of the file is untouched. Empty `lines` remove
 * the block.
 */
export interface TextBlockResource {
  readonly kind: 'text-block';
  readonly path: string;
  readonly block: string;
  readonly lines: readonly string[];
}

export const textBlock: ResourceKind<TextBlockResource> = {
  subject: ({ path }) => path,
  label: { en: 'lines in', zh: '文件内容' },
  format: (resource) => `block ${resource.block} of ${resource.path}`,
  action: {
    en: 'manages a block of lines in files; other lines are unchanged',
    zh: '在文件中维护一段内容，不改动其余部分',
  },
  undoHint: { en: 'Delete the lines between the markers.', zh: '删除标记之间的内容。' },
  chineseTerms: { block: '内容' },
  shell: (resource) =>
    `printf '%s\\n' ${commandLine(resource.lines)} | put_block ${quoted(resource.block)} ${quoted(resource.path)}`,
};
