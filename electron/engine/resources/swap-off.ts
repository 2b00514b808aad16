import type { SwapResource } from '../../../shared/plan/resources/swap-off.ts';
import { disabledLinePrefix, unitPath } from '../../../shared/model/layout.ts';
import { type CommandResult, link, put as writeFile, swapoff } from '../node/verbs.ts';
import { classifyOwnership, sha256 } from './documents.ts';
import { differs, type DiffInput, type BatchedHandler } from './kind.ts';
import { observedPath } from './path-state.ts';
import { queryKey, type ResourceQuery } from './probes.ts';

const fstab = '/etc/fstab';
const swaps = '/proc/swaps';
const isSwapLine = (line: string): boolean => !/^\s*#/.test(line) && line.trim().split(/\s+/)[2] === 'swap';

/** The number of active swap areas: /proc/swaps has one line for each after its heading. */
const countSwapAreas = (text: string): number => text.trim().split('\n').length - 1;

/** All loaded swap units of systemd (systemctl(1) accepts a pattern). */
export const swapUnitsQuery: ResourceQuery = {
  seconds: 15,
  argv: ['systemctl', 'show', '-p', 'Id', '-p', 'LoadState', '-p', 'FragmentPath', '-p', 'SourcePath', '--', '*.swap'],
};

/**
 * Finds the units that turn swap on at boot, apart from those for /etc/fstab: units with their own files, and generated ones
 * (zram, a GPT partition). Units that systemd created for active areas have no file; those for fstab name it as their source.
 */
export function parseSwapUnits(result: CommandResult | undefined): string[] {
  if (result?.status !== 0) return [];
  return result.output
    .split(/\n\s*\n/)
    .map((block) => new Map(block.split('\n').map((line) => [line.replace(/=.*/s, ''), line.replace(/^[^=]*=/, '')])))
    .filter((unit) => unit.get('LoadState') === 'loaded' && unit.get('SourcePath') !== fstab)
    .filter((unit) => unit.get('FragmentPath')?.startsWith('/'))
    .flatMap((unit) => /^[A-Za-z0-9:_.\\@-]{1,250}\.swap$/.exec(unit.get('Id') ?? '')?.[0] ?? []);
}

const swapUnits = ({ observed }: DiffInput): string[] => parseSwapUnits(observed.runs.get(queryKey(swapUnitsQuery.argv)));

/**
 * Turns swap off, also across reboots: comments out the swap lines of /etc/fstab, and masks swap units as `systemctl mask` does.
 * As a `BatchedHandler`, it shares a round trip with other resources. `probes` lists the files to read and the commands to run.
 */
export const swapOff: BatchedHandler<SwapResource> = {
  probes: () => ({ paths: [fstab], files: [fstab, swaps], runs: [swapUnitsQuery] }),
  differences: (_, current) => {
    const { files } = current.observed;
    const activeAreas = countSwapAreas(files.get(swaps)?.toString('latin1') ?? '');
    const fstabEntries = (files.get(fstab)?.toString('latin1') ?? '').split('\n').filter(isSwapLine).length;
    return [
      ...differs('swap areas', String(Math.max(0, activeAreas)), '0'),
      ...differs('swap lines in /etc/fstab', String(fstabEntries), '0'),
      ...differs('swap units', swapUnits(current).join(' ') || 'none', 'none'),
    ];
  },
  changes: (_, current) => {
    const masks = swapUnits(current).map((unit) => link(unitPath(unit), '/dev/null', classifyOwnership(unitPath(unit))));
    const isSwapOn = countSwapAreas(current.observed.files.get(swaps)?.toString('latin1') ?? '') > 0;
    return [...masks, ...(isSwapOn || masks.length > 0 ? [swapoff()] : []), ...commentOutSwapLines(current)];
  },
};

function commentOutSwapLines(current: DiffInput) {
  const before = current.observed.files.get(fstab);
  const lines = (before?.toString('latin1') ?? '').split('\n');
  if (!before || !lines.some(isSwapLine)) return [];
  const after = lines.map((line) => (isSwapLine(line) ? disabledLinePrefix + line : line)).join('\n');
  const state = observedPath(current, fstab);
  const mode = state.type === 'file' ? state.mode : 0o644;
  return [writeFile(fstab, mode, Buffer.from(after, 'latin1'), classifyOwnership(fstab), sha256(before))];
}
