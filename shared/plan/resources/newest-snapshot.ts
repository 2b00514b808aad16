import { comment } from '../../model/text/shell-quoting.ts';
import type { ResourceKind } from './resource-kind.ts';

/** A copy of the snapshot from the newest etcd member of the cluster's lineage. That member is determined during the run. */
export interface NewestSnapshotResource {
  readonly kind: 'newest-snapshot';
  readonly path: string;
  /** The masters that have a snapshot, by their names in the spec. */
  readonly masters: readonly string[];
}

export const newestSnapshot: ResourceKind<NewestSnapshotResource> = {
  subject: ({ path }) => path,
  label: { en: 'newest snapshot', zh: '最新快照' },
  action: { en: 'copies the newest etcd snapshot from a master', zh: '从 master 复制最新的 etcd 快照' },
  chineseTerms: { snapshot: '快照', 'not copied in this run': '本次运行尚未复制', copied: '已复制' },
  shell: ({ path, masters }) => comment(`${path}: copy the newest snapshot of this cluster's etcd among ${masters.join(', ')}`),
};
