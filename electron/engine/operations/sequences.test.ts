import fc from 'fast-check';
import { expect, test } from 'vitest';
import { type Action, action, runSequence, type Tally } from '../simulator/sequence.fixture.ts';

// BARQUE_SEQUENCES=1000 runs more sequences, BARQUE_SEED picks different ones, and BARQUE_SEQUENCE=N runs only one.
const count = Number(process.env['BARQUE_SEQUENCES'] ?? 12);
const seed = Number(process.env['BARQUE_SEED'] ?? 1);
const only = process.env['BARQUE_SEQUENCE'];
/** Sequences mostly wait for their hosts, so several run at once, each on its own cluster. */
const concurrency = only === undefined ? 4 : 1;

test(
  'random operations from two workspace copies never split etcd into two clusters, lose writes, Secrets or user files, or report a false success',
  { timeout: 120_000 + count * 20_000 },
  async () => {
    const sequences = fc.sample(fc.noBias(fc.array(action, { minLength: 4, maxLength: 9 })), { seed, numRuns: count });
    const queue = [...sequences.entries()].filter(([index]) => only === undefined || only === String(index));
    const tally: Tally = new Map();
    const failures: string[] = [];
    const worker = async (instance: number) => {
      for (let next = queue.shift(); next && failures.length < 5; next = queue.shift()) {
        const [index, actions]: [number, Action[]] = next;
        await runSequence(actions, { topology: index % 2 === 0 ? 'external' : 'stacked', instance, tally }).catch(
          (error: unknown) => {
            failures.push(`sequence ${index} of seed ${seed}: ${error instanceof Error ? error.message : String(error)}`);
          },
        );
      }
    };
    await Promise.all(Array.from({ length: concurrency }, (_, instance) => worker(instance)));
    if (process.env['BARQUE_SEQUENCES'] !== undefined)
      process.stdout.write(`${JSON.stringify(Object.fromEntries([...tally].sort()))}\n`);
    expect(failures).toEqual([]);
    const outcomes = new Set([...tally.keys()].map((key) => key.split(' ')[1]));
    if (only === undefined) expect([...outcomes]).toEqual(expect.arrayContaining(['success', 'cancelled', 'refused']));
  },
);
