import { expect, test } from 'vitest';
import { isChainWorth, type Load } from './worth.ts';

const megabyte = 1_000_000;
const ordinary = { direct: 1_000 * megabyte, once: 300 * megabyte };

/** The decision on a line with so many megabytes a second, where each request takes `fixed` seconds besides. */
async function decide(load: Load, rate: number, fixed = 0): Promise<{ chain: boolean; samples: number }> {
  let samples = 0;
  const chain = await isChainWorth(load, (bytes) => {
    samples += 1;
    return Promise.resolve(fixed + bytes / (rate * megabyte));
  });
  return { chain, samples };
}

test.each([
  ['four nodes on a gigabit line', ordinary, 110, false],
  ['four nodes over 100 Mbit/s', ordinary, 12, true],
  ['fifty nodes on a gigabit line', { direct: 15_000 * megabyte, once: 300 * megabyte }, 110, true],
  ['one node over a line that is very slow', { direct: 300 * megabyte, once: 300 * megabyte }, 0.1, false],
])('%s', async (_, load, rate, chain) => {
  expect(await decide(load, rate)).toMatchObject({ chain });
});

test.each([0.2, 0.5])('a fast line is not taken for a slow one if a host needs %s s for each request', async (fixed) => {
  expect(await decide(ordinary, 110, fixed)).toMatchObject({ chain: false });
});

test('the line is not measured for a few megabytes', async () => {
  expect(await decide({ direct: 20 * megabyte, once: 10 * megabyte }, 0.1)).toEqual({ chain: false, samples: 0 });
});

test('one sample is enough for a line that is clearly fast, or clearly slow', async () => {
  expect(await decide(ordinary, 110)).toEqual({ chain: false, samples: 1 });
  expect(await decide(ordinary, 1)).toEqual({ chain: true, samples: 1 });
});
