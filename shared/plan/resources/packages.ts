import { commandLine } from '../../model/text/shell-quoting.ts';
import type { ResourceKind } from './resource-kind.ts';
import { blobFile } from './script.ts';

/**
 * OS packages, installed from bundle files without a repository. `names` are the requested packages; `files` include their
 * dependencies. A package that is installed in any version is left unchanged.
 */
export interface PackagesResource {
  readonly kind: 'packages';
  readonly format: 'deb' | 'rpm';
  readonly names: readonly string[];
  readonly files: readonly { readonly name: string; readonly digest: string; readonly size: number }[];
}

export const packages: ResourceKind<PackagesResource> = {
  subject: ({ names }) => names.join(', '),
  label: { en: 'packages', zh: '软件包' },
  format: ({ names }) => `packages ${names.join(' ')}`,
  action: {
    en: 'installs missing OS packages from local files, without a repository',
    zh: '从文件安装尚未安装的操作系统软件包，不使用软件仓库',
  },
  undoHint: {
    en: 'Remove the installed packages with dpkg --purge or rpm -e; pre-existing packages are listed in /var/lib/barque/before/packages.',
    zh: '用 dpkg --purge 或 rpm -e 删除；安装前已有的软件包列在 /var/lib/barque/before/packages。',
  },
  chineseTerms: { 'not installed': '未安装', installed: '已安装' },
  shell: ({ format, files }) =>
    `install_packages ${commandLine([format, ...files.flatMap(({ name, digest }) => [name, blobFile(digest)])])}`,
};
