import { comment } from '../../model/text/shell-quoting.ts';
import type { ResourceKind } from './resource-kind.ts';

/** An etcd snapshot on this host. It is copied into the workspace as a backup, and then deleted from the host. */
export interface BackupResource {
  readonly kind: 'backup';
  readonly name: string;
  readonly path: string;
  /**
   * Set if the backup is planned long before it is taken. Plans show this label, and the workspace names the backup by the
   * snapshot's time.
   */
  readonly label?: string;
}

export const backup: ResourceKind<BackupResource> = {
  subject: ({ name, label = name }) => label,
  label: { en: 'backup', zh: '备份' },
  action: { en: 'copies etcd snapshots to the workspace', zh: '将 etcd 快照取回工作区' },
  shell: ({ path }) => comment(`${path}: store an encrypted copy safely, then delete this file`),
};
