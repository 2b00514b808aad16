import { setTimeout as sleep } from 'node:timers/promises';
import type { Problem } from '../../../shared/problems/problem.ts';
import type { ReconnectPolicy } from './reconnect.ts';

/** How long hosts are waited for that are being switched on: a server with much memory tests it for minutes. */
export const booting: ReconnectPolicy = { within: 600_000, firstPause: 5_000, longestPause: 15_000 };

/** For hosts that may just be starting. */
export interface BootWaitOptions {
  readonly limits: ReconnectPolicy;
  /** Called with the hosts that do not answer, whenever there are others. */
  readonly missing: (hosts: readonly string[]) => void;
}

/**
 * Tries the hosts that do not answer until they do, or their time is over.
 * @param first why hosts were not reached at first
 * @param attempt tries these hosts once more
 * @returns why hosts are still not reached. A refused login does not get better by trying again
 */
export async function untilStarted(
  first: readonly Problem[],
  attempt: (hosts: readonly string[]) => Promise<readonly Problem[]>,
  { limits, missing }: BootWaitOptions,
  signal: AbortSignal,
): Promise<readonly Problem[]> {
  const end = performance.now() + limits.within;
  let problems = first;
  let told = '';
  for (let pause = limits.firstPause; performance.now() + pause < end; pause = Math.min(pause * 2, limits.longestPause)) {
    const silent = problems.filter(({ code }) => code === 'ssh.unreachable').map(({ host = '' }) => host);
    if (silent.length === 0) break;
    if (silent.join() !== told) missing(silent);
    told = silent.join();
    await sleep(pause, undefined, { signal });
    problems = [...problems.filter(({ host = '' }) => !silent.includes(host)), ...(await attempt(silent))];
  }
  return problems;
}
