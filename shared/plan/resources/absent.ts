import { quoted } from '../../model/text/shell-quoting.ts';
import type { ResourceKind } from './resource-kind.ts';

/** A path that must not exist, such as the join credential after the join. */
export interface AbsentResource {
  readonly kind: 'absent';
  readonly path: string;
}

export const absent: ResourceKind<AbsentResource> = {
  subject: ({ path }) => path,
  label: { en: 'removal of', zh: '删除' },
  action: { en: 'removes files and directories', zh: '删除文件和目录' },
  undoHint: {
    en: 'Removed files are backed up in /var/lib/barque/before with their permissions. Files that contain private keys are not backed up, nor are files in /var/lib/barque, /opt/barque and /etc/barque.',
    zh: '/var/lib/barque、/opt/barque 和 /etc/barque 以外被删除的文件连同权限保存在 /var/lib/barque/before 下；这些目录中的内容和含私钥的文件不保留。',
  },
  shell: ({ path }) => `rm -rf ${quoted(path)}`,
};
