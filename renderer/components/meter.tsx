import { evictionFreeFraction } from '../../shared/cluster/advice.ts';

export type Tone = 'ok' | 'warn' | 'bad';

/** A bar that is filled to `share`, between 0 and 1. */
export const Meter = ({ share, tone, label }: { readonly share: number; readonly tone: Tone; readonly label: string }) => (
  <meter className={`meter ${tone}`} min={0} max={1} value={Math.min(1, Math.max(0, share))} aria-label={label} />
);

/** How full a disk is, from 0 to 100. */
export const usedPercent = ({ free, size }: { readonly free: number; readonly size: number }): number =>
  Math.round(100 * (1 - free / Math.max(1, size)));

export function spaceTone({ free, size }: { readonly free: number; readonly size: number }): Tone {
  const freeRatio = free / Math.max(1, size);
  return freeRatio < evictionFreeFraction / 2 ? 'bad' : freeRatio < evictionFreeFraction ? 'warn' : 'ok';
}

/** A bar for the used part of a disk, as in `df`. Sizes are in bytes. */
export function DiskMeter({ label, ...space }: { readonly free: number; readonly size: number; readonly label: string }) {
  return <Meter share={usedPercent(space) / 100} tone={spaceTone(space)} label={label} />;
}
