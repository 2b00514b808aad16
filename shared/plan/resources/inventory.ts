import { comment } from '../../model/text/shell-quoting.ts';
import { barqueFiles } from '../../model/layout.ts';
import type { ResourceKind } from './resource-kind.ts';

/**
 * A list, stored on the host, of what the directories contain before the cluster first uses them. Cleaning the host never deletes
 * those entries.
 */
export interface InventoryResource {
  readonly kind: 'inventory';
  readonly directories: readonly string[];
}

/** The file that lists the inventoried directories. */
export const inventoryIndexPath = `${barqueFiles.state}/before/inventoried`;

export const inventory: ResourceKind<InventoryResource> = {
  label: { en: 'inventory of existing files', zh: '原有文件清单' },
  format: () => 'inventory of existing files',
  action: { en: 'records existing files, so that they are never deleted', zh: '记录已有的文件，确保不会删除它们' },
  chineseTerms: { inventoried: '已记录' },
  shell: () => comment('Barque records the existing files here, and never deletes them'),
};
