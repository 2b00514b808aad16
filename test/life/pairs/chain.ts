import assert from 'node:assert/strict';
import { hashOf, nameOf, type Prediction } from './cases.ts';
import { findInvocation, firstsOn, situations } from './invocations.ts';
import type { Matrix } from './matrix.ts';
import { runPair, tidyUp } from './pair.ts';

/**
 * Draws cases and runs each on the cluster that the previous one has left. Most cases of the matrix are refusals, so only a third may be.
 * Yields a line of text for a case that is left out because no other could follow it.
 */
export async function* drawChain(matrix: Matrix, length: number, seed: string): AsyncGenerator<Prediction | string> {
  let healthy = matrix.deployed;
  const chain: Prediction[] = [];
  for (let draw = 0; chain.length < length; draw++) {
    assert.ok(draw < 20 * length, 'too few cases pass');
    const choose = <T>(what: string, all: readonly T[]): T =>
      all[hashOf(`${seed} ${draw} ${what}`) % all.length] ?? assert.fail(what);
    const first = choose(
      'first',
      firstsOn(matrix.topology).filter((one) => !situations.includes(one)),
    );
    try {
      const stop = choose('stop', (await matrix.survey(first, false, healthy)).stops);
      const chosen = choose('case', matrix.listCases(first, stop));
      if (first.simulatedOnly ?? findInvocation(chosen.second).simulatedOnly) continue;
      const { second: outcome, failure } = await matrix.from(healthy, (trial) => runPair(trial, chosen));
      if (failure) assert.fail(`${nameOf(chosen)}: ${failure.kind}: ${failure.cause}`);
      if (outcome === 'refused' && chain.filter((one) => one.outcome === outcome).length >= Math.floor(length / 3)) continue;
      healthy = await matrix.from(matrix.keep(), (trial) => tidyUp(trial).then(() => matrix.keep()));
      chain.push({ ...chosen, outcome });
      yield { ...chosen, outcome };
    } catch (error) {
      yield `left out: ${String(error).split('\n')[0]}`;
    }
  }
}
