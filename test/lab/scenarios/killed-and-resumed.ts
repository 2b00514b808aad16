import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { type Barque, type BarqueOptions, type Ended, lastWords } from './barque.ts';
import { succeeded } from './deploy.ts';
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
 * Ends an operation with SIGKILL while it changes a resource, and resumes it. Returns the time and the events of both runs.
 * @param earlier a whole run of the same operation; this one may change a few resources less
 */
export async function killedAndResumed({ say }: Stage, operation: Resumable, earlier: Pick<Ended, 'events'>): Promise<Ended> {
  const changes = earlier.events.filter(({ type }) => type === 'resource-changing').length;
  const chance = createHash('sha256').update(`${seed} ${operation.title}`).digest().readUInt16BE() / 2 ** 16;
  let left = Math.floor(chance * changes * 0.9);
  const barque = operation.start({
    onEvent: (event) => {
      if (event.type !== 'resource-changing' || left-- !== 0) return;
      barque.kill();
      say(`        killed in ${event.step}, at ${event.what} (BARQUE_LAB_SEED=${seed})`);
    },
  });
  const killed = await barque.ended;
  assert.equal(killed.status, null, `it was to be killed: ${lastWords(killed)}`);
  const resumed = await succeeded(operation.resume().ended);
  return { ...resumed, seconds: killed.seconds + resumed.seconds, events: [...killed.events, ...resumed.events] };
}
