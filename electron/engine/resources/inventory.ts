import { inventoryIndexPath, type InventoryResource } from '../../../shared/plan/resources/inventory.ts';
import { takeInventory } from '../node/cleanup-verbs.ts';
import { differs, type BatchedHandler } from './kind.ts';
import { barqueFiles } from '../../../shared/model/layout.ts';

/** Records which files `directories` held before the deployment, so that a reset preserves those files. */
export const inventory: BatchedHandler<InventoryResource> = {
  probes: () => ({ files: [inventoryIndexPath, barqueFiles.clusterMarker] }),
  differences: ({ directories }, { observed: { files } }) => {
    const recorded = files.get(inventoryIndexPath)?.toString('utf8').split('\n');
    // an earlier release has already deployed here: the cluster's files would be mistaken for pre-existing ones
    if (recorded === undefined && files.get(barqueFiles.clusterMarker) !== undefined) return [];
    return directories.every((path) => recorded?.includes(path)) ? [] : differs('inventoried', 'no', 'yes');
  },
  changes: ({ directories }) => [takeInventory(directories)],
};
