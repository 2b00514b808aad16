import { type Content, containsSecret } from '../../model/content.ts';
import { quoted } from '../../model/text/shell-quoting.ts';
import type { ResourceKind } from './resource-kind.ts';
import { printCommands, deferredValueNames } from './script.ts';

/** A file with this content and mode, owned by root. With `unlessPresent`, an existing file is left unchanged. */
export interface FileResource {
  readonly kind: 'file';
  readonly path: string;
  readonly mode: number;
  readonly content: Content;
  readonly unlessPresent?: boolean;
}

export const file: ResourceKind<FileResource> = {
  subject: ({ path }) => path,
  label: { en: 'file', zh: '文件' },
  format: ({ path, mode }) => `file ${path} ${mode.toString(8)}`,
  action: { en: 'writes files', zh: '写入文件' },
  undoHint: {
    en: 'Remove the new files; the originals of replaced files are saved in /var/lib/barque/before, with their permissions.',
    zh: '删除新建的文件；被替换的文件连同权限保存在 /var/lib/barque/before 下。',
  },
  chineseTerms: { 'another secret': '其他机密', 'the secret': '该机密' },
  deferredValues: ({ content }) => deferredValueNames(content),
  shell: ({ path, mode, content, unlessPresent }) => {
    // a secret is never readable by group or others, whatever mode the plan has
    // `put MODE PATH` is the runbook's shell function that writes stdin to a file
    const put = `${printCommands(content)} | put ${(containsSecret(content) ? mode & 0o700 : mode).toString(8)} ${quoted(path)}`;
    return unlessPresent ? `if [ ! -e ${quoted(path)} ]; then\n${put}\nfi` : put;
  },
};
