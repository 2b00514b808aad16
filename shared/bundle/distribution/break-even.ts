// Decides whether to distribute blobs through a chain: each blob is uploaded once, and the nodes forward it to each other.

/** A chain must save at least this many seconds, because it costs every node CPU time and SSH logins. */
const MIN_SAVED_SECONDS = 30;
/** 100 Mbit/s in bytes per second. If a chain would not save enough even at this rate, the uplink is not measured. */
const SLOW_UPLINK_RATE = 12_500_000;
/** The sizes of the samples that measure the uplink, in order. */
const SAMPLE_SIZES = [4 * 1024 * 1024, 24 * 1024 * 1024];
/** A shorter sample may mostly measure the round trip and the host's overhead instead of bandwidth. */
const MIN_SAMPLE_SECONDS = 0.6;

/** The bytes that the operator's machine would upload. */
export interface UploadVolume {
  /** Without a chain: each blob to each host that is missing it. */
  readonly direct: number;
  /** With a chain: each blob once. */
  readonly chained: number;
}

const savesEnoughAt = ({ direct, chained }: UploadVolume, rate: number): boolean =>
  (direct - chained) / rate >= MIN_SAVED_SECONDS;

/** Whether a chain could save enough time, on a slow uplink. */
export const mayChainPayOff = (volume: UploadVolume): boolean => savesEnoughAt(volume, SLOW_UPLINK_RATE);

/**
 * Whether a chain saves enough time. A sample gives a lower bound of the bandwidth, so any sample can rule a chain out. To choose
 * a chain, the sample must be the largest one or take long enough.
 * @param send uploads this many bytes from the operator's machine, and returns the seconds taken
 */
export async function isChainWorthwhile(volume: UploadVolume, send: (bytes: number) => Promise<number>): Promise<boolean> {
  if (!mayChainPayOff(volume)) return false;
  for (const bytes of SAMPLE_SIZES) {
    const seconds = await send(bytes);
    if (!savesEnoughAt(volume, bytes / seconds)) return false;
    if (seconds >= MIN_SAMPLE_SECONDS) break;
  }
  return true;
}
