import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { type Barque, type BarqueOptions, type BarqueResult, describeExit } from './barque.ts';
import { expectSuccess } from './deploy.ts';
import type { Stage } from './stage.ts';

/** An operation that can be killed. */
export interface Resumable {
  /** With the seed, it decides where Barque is killed. */
  readonly title: string;
  readonly start: (options: BarqueOptions) => Barque;
  /** What the operator runs after Barque was killed. */
  readonly resume: () => Barque;
}

const seed = process.env['BARQUE_LAB_SEED'] ?? '1';

/**
 * Kills an operation with SIGKILL while it changes a resource, and resumes it. Returns the time and the events of both runs.
 * @param referenceRun a complete run of the same operation; this one may change slightly fewer resources
 */
export async function killAndResume(
  { say }: Stage,
  operation: Resumable,
  referenceRun: Pick<BarqueResult, 'events'>,
): Promise<BarqueResult> {
  const changes = referenceRun.events.filter(({ type }) => type === 'resource-changing').length;
  const fraction = createHash('sha256').update(`${seed} ${operation.title}`).digest().readUInt16BE() / 2 ** 16;
  let changesLeft = Math.floor(fraction * changes * 0.9);
  const barque = operation.start({
    onEvent: (event) => {
      if (event.type !== 'resource-changing' || changesLeft-- !== 0) return;
      barque.kill();
      say(`        killed in ${event.step}, at ${event.what} (BARQUE_LAB_SEED=${seed})`);
    },
  });
  const killed = await barque.ended;
  assert.equal(killed.status, null, `it was to be killed: ${describeExit(killed)}`);
  const resumed = await expectSuccess(operation.resume().ended);
  return { ...resumed, seconds: killed.seconds + resumed.seconds, events: [...killed.events, ...resumed.events] };
}
