import type { SwapResource } from '../../../shared/plan/resources/swap-off.ts';
import { unitPath } from '../../../shared/model/layout.ts';
import { disableBootSwap, listBootSwapEntries, parseSwapUnits, swapScript, type SwapUnit } from '../../../shared/model/swap.ts';
import { link, put as writeFile, swapoff } from '../node/verbs.ts';
import { classifyOwnership, sha256 } from './documents.ts';
import { differs, type DiffInput, type BatchedHandler } from './kind.ts';
import { observedPath } from './path-state.ts';
import { queryKey, type ResourceQuery } from './probes.ts';

const fstab = '/etc/fstab';
const swaps = '/proc/swaps';

export const swapUnitsQuery: ResourceQuery = { seconds: 25, argv: ['sh', '-c', swapScript, 'barque-swap-units'] };

const swapUnits = ({ observed }: DiffInput): SwapUnit[] =>
  parseSwapUnits(observed.runs.get(queryKey(swapUnitsQuery.argv))?.output ?? '');

const readText = ({ observed }: DiffInput, path: string): string => observed.files.get(path)?.toString('latin1') ?? '';

/**
 * Turns swap off, also across reboots: adds `noauto` in /etc/fstab, and masks units as `systemctl mask` does.
 * As a `BatchedHandler`, it shares a round trip with other resources. `probes` lists the files to read and the commands to run.
 */
export const swapOff: BatchedHandler<SwapResource> = {
  probes: () => ({ paths: [fstab], files: [fstab, swaps], runs: [swapUnitsQuery] }),
  differences: (_, current) => {
    // /proc/swaps has one line for each area after its heading
    const activeAreas = readText(current, swaps).trim().split('\n').length - 1;
    const units = swapUnits(current).map(({ name }) => name);
    return [
      ...differs('swap areas', String(activeAreas), '0'),
      ...differs('swap lines in /etc/fstab', String(listBootSwapEntries(readText(current, fstab)).length), '0'),
      ...differs('swap units', units.join(' ') || 'none', 'none'),
    ];
  },
  changes: (_, current) => {
    const disabled = disableBootSwap(readText(current, fstab), swapUnits(current));
    return [
      ...disabled.masks.map((unit) => link(unitPath(unit), '/dev/null', classifyOwnership(unitPath(unit)))),
      ...writeFstab(current, disabled.fstab),
      // last, because it also reloads systemd
      swapoff(),
    ];
  },
};

function writeFstab(current: DiffInput, text: string) {
  if (text === readText(current, fstab)) return [];
  const before = current.observed.files.get(fstab);
  const state = observedPath(current, fstab);
  const mode = state.type === 'file' ? state.mode : 0o644;
  return [writeFile(fstab, mode, Buffer.from(text, 'latin1'), classifyOwnership(fstab), before && sha256(before))];
}
