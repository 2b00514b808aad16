import { inventoried, type InventoryResource } from '../../../shared/plan/resources/inventory.ts';
import { takeInventory } from '../node/cleaning-verbs.ts';
import { differs, type QuickKind } from './kind.ts';
import { barqueFiles } from '../../../shared/model/layout.ts';

export const inventory: QuickKind<InventoryResource> = {
  wants: () => ({ files: [inventoried, barqueFiles.mark] }),
  differences: ({ directories }, { seen: { files } }) => {
    const noted = files.get(inventoried)?.toString('utf8').split('\n');
    // an earlier release has begun here: the cluster's own files would be taken for the site's
    if (noted === undefined && files.get(barqueFiles.mark) !== undefined) return [];
    return directories.every((path) => noted?.includes(path)) ? [] : differs('inventoried', 'no', 'yes');
  },
  changes: ({ directories }) => [takeInventory(directories)],
};
