import type { BarqueResult } from '../../lab/scenarios/barque.ts';
import type { Advice } from './advice.ts';
import type { Case, Stop } from './cases.ts';
import { adviceOf, type Failure, followAdvice } from './follow.ts';
import { findInvocation, type Invocation, type Prepared } from './invocations.ts';
import { hasStarted, listCodes, type Trial } from './trial.ts';
import { checkPromises } from './verdict.ts';

/** How a case has ended. */
export interface Ending {
  /** The outcome of the second operation. */
  readonly second: 'succeeded' | 'failed' | 'refused';
  /** Its problems' codes, unless it succeeded. */
  readonly codes: readonly string[];
  readonly failure?: Failure | undefined;
}

async function prepare(trial: Trial, invocation: Invocation): Promise<Prepared> {
  const prepared = await invocation.prepare(trial);
  return 'args' in prepared ? prepared : { args: prepared };
}

export async function runFirst(trial: Trial, invocation: Invocation, stop: Stop): Promise<BarqueResult> {
  return trial.run((await prepare(trial, invocation)).args, stop);
}

export interface SecondResult extends Omit<Ending, 'failure'> {
  readonly advice: readonly Advice[];
  /** It was refused, and the hosts are as before. */
  readonly isUnchanged: boolean;
  /** It was refused because the workspace needs a sync. */
  readonly needsSync: boolean;
}

export async function runSecond(trial: Trial, invocation: Invocation): Promise<SecondResult> {
  const { args, undo, isLasting } = await prepare(trial, invocation);
  const ended = await trial.run(args);
  const isRefused = ended.status !== 0 && !hasStarted(ended);
  if (isRefused) await undo?.();
  const advice = adviceOf(ended);
  return {
    second: ended.status === 0 ? 'succeeded' : isRefused ? 'refused' : 'failed',
    codes: ended.status === 0 ? [] : listCodes(ended),
    advice,
    isUnchanged: isRefused && !isLasting,
    needsSync: isRefused && advice.some(({ words }) => words[1] === 'sync'),
  };
}

export const sync = async (trial: Trial): Promise<boolean> => (await trial.run(['workspace', 'sync'])).status === 0;

/** Follows the advice to its end, and checks what was promised. */
export const conclude = async (trial: Trial, advice: readonly Advice[]): Promise<Failure | undefined> =>
  (await followAdvice(trial, advice)) ?? checkPromises(trial);

/** Runs a case from beginning to end on a healthy cluster. The matrix takes the same steps, but shares them between cases. */
export async function runPair(trial: Trial, { first, stop, second, copy }: Case): Promise<Ending> {
  await trial.begin();
  await findInvocation(first).before?.(trial);
  await runFirst(trial, findInvocation(first), stop);
  trial.memory.copy = copy;
  let result = await runSecond(trial, findInvocation(second));
  if (result.needsSync && result.isUnchanged && (await sync(trial))) result = await runSecond(trial, findInvocation(second));
  return { second: result.second, codes: result.codes, failure: await conclude(trial, result.advice) };
}

/** Undoes what a pair has done on purpose and the next would trip over: a drain, and the joining of the spare. */
export async function tidyUp(trial: Trial): Promise<void> {
  const { masters, worker, spare } = trial.site;
  const cordons = await trial.kubectl(masters[0], 'get', 'node', worker, '-o', 'jsonpath={.spec.unschedulable}');
  if (cordons === 'true') await trial.expectSuccess(['node', 'uncordon', worker]);
  if ((await trial.spec()).nodes.some(({ name }) => name === spare)) await trial.expectSuccess(['node', 'remove', spare]);
}
