import fc from 'fast-check';
import { expect, test } from 'vitest';
import { type Action, action, play, type Tally } from '../simulator/sequence.fixture.ts';

// BARQUE_SEQUENCES=1000 plays more; BARQUE_SEED chooses others, and BARQUE_SEQUENCE=N plays only one of them.
const count = Number(process.env['BARQUE_SEQUENCES'] ?? 12);
const seed = Number(process.env['BARQUE_SEED'] ?? 1);
const only = process.env['BARQUE_SEQUENCE'];
/** Sequences mostly wait for their hosts, so several run at once, each on its own cluster. */
const lanes = only === undefined ? 4 : 1;

test(
  'random operations from two copies of a workspace keep one etcd, every write, the Secrets and the site’s files, and report no false success',
  { timeout: 120_000 + count * 20_000 },
  async () => {
    const sequences = fc.sample(fc.noBias(fc.array(action, { minLength: 4, maxLength: 9 })), { seed, numRuns: count });
    const open = [...sequences.entries()].filter(([at]) => only === undefined || only === String(at));
    const tally: Tally = new Map();
    const failures: string[] = [];
    const lane = async (instance: number) => {
      for (let next = open.shift(); next && failures.length < 5; next = open.shift()) {
        const [at, actions]: [number, Action[]] = next;
        await play(actions, { topology: at % 2 === 0 ? 'external' : 'stacked', instance, tally }).catch((error: unknown) => {
          failures.push(`sequence ${at} of seed ${seed}: ${error instanceof Error ? error.message : String(error)}`);
        });
      }
    };
    await Promise.all(Array.from({ length: lanes }, (_, instance) => lane(instance)));
    if (process.env['BARQUE_SEQUENCES'] !== undefined)
      process.stdout.write(`${JSON.stringify(Object.fromEntries([...tally].sort()))}\n`);
    expect(failures).toEqual([]);
    const outcomes = new Set([...tally.keys()].map((key) => key.split(' ')[1]));
    if (only === undefined) expect([...outcomes]).toEqual(expect.arrayContaining(['success', 'cancelled', 'refused']));
  },
);
