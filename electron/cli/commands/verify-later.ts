import { setTimeout } from 'node:timers/promises';
import { invalidValueError } from '../arguments.ts';
import type { Console } from '../console.ts';
import { exit, type Exit } from '../exit.ts';

const waitMessages = {
  en: (minutes: number) => `Verifying again in ${minutes} min. Ctrl+C stops waiting and does not affect the cluster.`,
  zh: (minutes: number) => `${minutes} 分钟后再次验证。按 Ctrl+C 可结束等待，集群不受影响。`,
};

/** Parses `--verify-after` into minutes. @throws {UsageError} */
export function parseVerifyDelay(value: string | undefined): number | undefined {
  if (value === undefined) return undefined;
  if (!/^\d{1,3}$/.test(value))
    throw invalidValueError(`--verify-after ${value}`, { en: '0 to 999 minutes', zh: '0 到 999 分钟' });
  return Number(value);
}

/** Waits without holding the cluster's lease (its lock) or an SSH connection, then runs the health checks. */
export async function verifyLater(
  minutes: number,
  console: Pick<Console, 'note' | 'language'>,
  signal: AbortSignal,
  verify: () => Promise<Exit>,
): Promise<Exit> {
  console.note(waitMessages[console.language](minutes));
  const isDue = await setTimeout(minutes * 60_000, true, { signal }).catch(() => false);
  return isDue ? verify() : exit.cancelled;
}
