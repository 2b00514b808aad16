import { quoted } from '../../model/text/shell-quoting.ts';
import type { ResourceKind } from './resource-kind.ts';

/** A kernel module, loaded or built in. */
export interface ModuleResource {
  readonly kind: 'module';
  readonly name: string;
}

export const module: ResourceKind<ModuleResource> = {
  subject: ({ name }) => name,
  label: { en: 'kernel module', zh: '内核模块' },
  action: { en: 'loads kernel modules', zh: '加载内核模块' },
  undoHint: {
    en: 'Remove the modules-load.d file and reboot the host.',
    zh: '删除列出模块的文件并重启主机。',
  },
  shell: ({ name }) => `modprobe ${quoted(name)}`,
};
