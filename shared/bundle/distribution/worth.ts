/** A chain has to save at least this many seconds: it costs every node processor time and logins. */
const WORTH = 30;
/** If sending everything several times takes less than that at 100 Mbit/s (in bytes a second), the line is not measured. */
const SLOW_LINE = 12_500_000;
/** The numbers of bytes that are sent to measure the line, in this order. */
const SAMPLES = [4 * 1024 * 1024, 24 * 1024 * 1024];
/** In seconds. Much of a shorter time may be the round trip and the host's own work, and not the line. */
const LONG_ENOUGH = 0.6;

/** The amounts that a run would send, in bytes. */
export interface Load {
  /** Each blob to each host that lacks it. */
  readonly direct: number;
  /** Each blob once. */
  readonly once: number;
}

/**
 * Whether a chain saves enough time. A line is at least as fast as a sample says, so one sample can speak against a chain. To speak for it,
 * a sample has to be the largest, or to take long enough.
 * @param send sends so many bytes over the operator's line, and returns the seconds that it took
 */
export async function isChainWorth({ direct, once }: Load, send: (bytes: number) => Promise<number>): Promise<boolean> {
  const savesEnoughAt = (rate: number) => (direct - once) / rate >= WORTH;
  if (!savesEnoughAt(SLOW_LINE)) return false;
  for (const bytes of SAMPLES) {
    const seconds = await send(bytes);
    if (!savesEnoughAt(bytes / seconds)) return false;
    if (seconds >= LONG_ENOUGH) break;
  }
  return true;
}
