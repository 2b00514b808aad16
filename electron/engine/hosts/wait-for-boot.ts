import { setTimeout as sleep } from 'node:timers/promises';
import type { Problem } from '../../../shared/problems/problem.ts';
import type { Node } from '../node/node.ts';
import type { ReconnectPolicy } from './reconnect.ts';

/** How long to wait for booting hosts. The power-on memory test of a large server takes minutes. */
export const bootWaitPolicy: ReconnectPolicy = { within: 600_000, firstPause: 5_000, longestPause: 15_000 };

/** Options for waiting for hosts that may be booting. */
export interface BootWaitOptions {
  readonly limits: ReconnectPolicy;
  /** Called with the unreachable hosts whenever that list changes. */
  readonly missing: (hosts: readonly string[]) => void;
  /** Called with the hosts that have answered at once. It throws if waiting for the others would be in vain. */
  readonly beforeWaiting: (nodes: ReadonlyMap<string, Node>) => Promise<void>;
}

/**
 * Retries unreachable hosts until they answer or the timeout expires.
 * @param initialProblems the errors of the first attempt
 * @param attempt tries these hosts once more
 * @returns the remaining connection errors. A refused login is not retried
 */
export async function waitForBoot(
  initialProblems: readonly Problem[],
  attempt: (hosts: readonly string[]) => Promise<readonly Problem[]>,
  { limits, missing: onUnreachable }: BootWaitOptions,
  signal: AbortSignal,
): Promise<readonly Problem[]> {
  const end = performance.now() + limits.within;
  let problems = initialProblems;
  let lastReported = '';
  for (let pause = limits.firstPause; performance.now() + pause < end; pause = Math.min(pause * 2, limits.longestPause)) {
    const unreachable = problems.filter(({ code }) => code === 'ssh.unreachable').map(({ host = '' }) => host);
    if (unreachable.length === 0) break;
    if (unreachable.join() !== lastReported) onUnreachable(unreachable);
    lastReported = unreachable.join();
    await sleep(pause, undefined, { signal });
    problems = [...problems.filter(({ host = '' }) => !unreachable.includes(host)), ...(await attempt(unreachable))];
  }
  return problems;
}
