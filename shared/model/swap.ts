// What turns swap on at boot, and how /etc/fstab is changed so that nothing in it does. Deployment, reset, the health check and the
// assessment of adopted clusters all decide by this file.
// Sources: fstab(5), systemd.swap(5), systemd.generator(7). systemd-gpt-auto-generator(8) activates a swap partition on the root's
// disk unless /etc/fstab has a swap entry, even one with `noauto`. So an entry is never commented out.

import type { JsonObject } from './merge.ts';

/** Whether a kubelet refuses to start with swap on. Its flag, a boolean as Go spells it, overrides its configuration. */
export function failsOnSwap(flags: Iterable<readonly [string, string]>, configuration: JsonObject | undefined): boolean {
  const flag = new Map(flags).get('fail-swap-on');
  return flag === undefined ? configuration?.['failSwapOn'] !== false : !/^(0|f|F|false|False|FALSE)$/.test(flag);
}

/** The options that mark Barque's changes to /etc/fstab, so that a reset can undo them. Other programs ignore `x-` options. */
export const swapMarkers = {
  /** Appended to the options of an existing entry. */
  disabled: ',noauto,x-barque.disabled',
  /** The options of an entry that Barque added. */
  added: 'noauto,x-barque.added',
} as const;

/** Services that set up swap themselves, without a swap unit. */
export const swapServices = ['zramswap', 'zram-config', 'zram-swap', 'dphys-swapfile', 'systemd-swap', 'swapspace'].map(
  (name) => `${name}.service`,
);

const generator = 'systemd-gpt-auto-generator';

/**
 * Prints systemd's properties of the units that may turn swap on, and then what the GPT generator would find at the next boot.
 * The generator is run into a temporary directory, since systemd's own units are only as recent as its last reload.
 */
export const swapScript = `systemctl show -p Id -p LoadState -p UnitFileState -p FragmentPath -p SourcePath -p Documentation -p What \\
  -- '*.swap' swap.target ${swapServices.join(' ')}
for generator in /run /etc /usr/local/lib /usr/lib /lib; do
  generator=$generator/systemd/system-generators/${generator}
  [ ! -e "$generator" ] || break
done
if [ -f "$generator" ] && generated=$(mktemp -d); then
  SYSTEMD_LOG_TARGET=null timeout 10 "$generator" "$generated" "$generated" "$generated" && printf '\\nGenerator=finished\\n'
  for file in "$generated"/*.swap; do
    [ ! -f "$file" ] || [ "/etc/systemd/system/\${file##*/}" -ef /dev/null ] ||
      printf '\\nPartition=%s\\n%s\\n' "\${file##*/}" "$(grep '^What=' "$file")"
  done
  rm -rf "$generated"
fi`;

/** A unit that turns swap on at boot, and does not come from /etc/fstab. */
export interface SwapUnit {
  readonly name: string;
  /** Its device, if the GPT generator found it. */
  readonly partition?: string;
}

type Properties = ReadonlyMap<string, string>;

/** Parses the output of `swapScript`. */
export function parseSwapUnits(output: string): SwapUnit[] {
  const blocks = output
    .split(/\n\s*\n/)
    .map(
      (block): Properties => new Map(block.split('\n').map((line) => [line.replace(/=.*/s, ''), line.replace(/^[^=]*=/, '')])),
    );
  const hasGeneratorRun = blocks.some((block) => block.has('Generator'));
  // generated units are wanted by swap.target alone
  const isTargetMasked = blocks.some((unit) => unit.get('Id') === 'swap.target' && unit.get('LoadState') === 'masked');
  const units = blocks.flatMap((unit): SwapUnit[] => {
    const name = unit.get('Partition') ?? unit.get('Id') ?? '';
    const file = unit.get('FragmentPath') ?? '';
    if (swapServices.includes(name)) return unit.get('UnitFileState') === 'enabled' ? [{ name }] : [];
    if (!/^[A-Za-z0-9:_.\\@-]{1,250}\.swap$/.test(name)) return [];
    const device = /^\/dev\/[!-~]{1,250}$/.exec(unit.get('What') ?? '')?.[0];
    const partition = { name, ...(device !== undefined && { partition: device }) };
    if (unit.has('Partition')) return isTargetMasked ? [] : [partition];
    // a unit that systemd created for an active area has no file
    if (unit.get('LoadState') !== 'loaded' || unit.get('SourcePath') === '/etc/fstab' || !file.startsWith('/')) return [];
    if (isTargetMasked && file.startsWith('/run/systemd/generator')) return [];
    if (unit.get('Documentation')?.includes(generator)) return hasGeneratorRun ? [] : [partition];
    return [{ name }];
  });
  return [...new Map(units.map((unit) => [unit.name, unit])).values()];
}

/** A swap entry up to the end of its options, which are optional. */
const entryPattern = /^[ \t]*([^#\s]\S*)[ \t]+\S+[ \t]+swap(?:[ \t]+([^#\s]\S*))?(?=\s|$)/;

/** The device or file of a line that turns swap on at boot. Of `auto` and `noauto`, systemd follows the last. */
function activatedBy(line: string): string | undefined {
  const [, source, options = ''] = entryPattern.exec(line) ?? [];
  return options.split(',').findLast((option) => /^(no)?auto$/.test(option)) === 'noauto' ? undefined : source;
}

/** The devices and files that this fstab turns on as swap at boot. */
export const listBootSwapEntries = (fstab: string): string[] => fstab.split('\n').flatMap((line) => activatedBy(line) ?? []);

/**
 * The fstab and the masks that keep swap off at boot. A GPT partition gets an entry rather than a mask, because its unit is named
 * after its device, and that name may change at the next boot.
 */
export function disableBootSwap(fstab: string, units: readonly SwapUnit[]): { fstab: string; masks: string[] } {
  const lines = fstab.split('\n');
  const hasEntry = lines.some((line) => entryPattern.test(line));
  const partitions = hasEntry ? [] : units.filter(({ partition }) => partition !== undefined);
  const disable = (entry: string, _: string, options: string | undefined): string =>
    `${entry}${options === undefined ? ' defaults' : ''}${swapMarkers.disabled}`;
  const kept = lines.map((line) => (activatedBy(line) === undefined ? line : line.replace(entryPattern, disable))).join('\n');
  const added = partitions.map(({ partition }) => `${partition} none swap ${swapMarkers.added} 0 0\n`).join('');
  return {
    fstab: added === '' ? kept : kept.replace(/(?<=[^\n])$/, '\n') + added,
    masks: units.filter((unit) => !partitions.includes(unit)).map(({ name }) => name),
  };
}
