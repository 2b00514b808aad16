import { expect, test } from 'vitest';
import { isChainWorthwhile, type UploadVolume } from './break-even.ts';

const megabyte = 1_000_000;
const fourNodes = { direct: 1_000 * megabyte, chained: 300 * megabyte };

/** Decides for an uplink of `rate` MB/s with `overhead` extra seconds per request. */
async function decide(load: UploadVolume, rate: number, overhead = 0): Promise<{ chain: boolean; samples: number }> {
  let samples = 0;
  const chain = await isChainWorthwhile(load, (bytes) => {
    samples += 1;
    return Promise.resolve(overhead + bytes / (rate * megabyte));
  });
  return { chain, samples };
}

test.each([
  ['sends directly to four nodes over 1 Gbit/s', fourNodes, 110, false],
  ['chains four nodes over 100 Mbit/s', fourNodes, 12, true],
  ['chains fifty nodes over 1 Gbit/s', { direct: 15_000 * megabyte, chained: 300 * megabyte }, 110, true],
  ['sends directly to one node over a very slow uplink', { direct: 300 * megabyte, chained: 300 * megabyte }, 0.1, false],
])('blob distribution %s', async (_, load, rate, chain) => {
  expect(await decide(load, rate)).toMatchObject({ chain });
});

test.each([0.2, 0.5])('does not mistake a per-request overhead of %s s for a slow uplink', async (overhead) => {
  expect(await decide(fourNodes, 110, overhead)).toMatchObject({ chain: false });
});

test('skips the bandwidth test when the transfer is small', async () => {
  expect(await decide({ direct: 20 * megabyte, chained: 10 * megabyte }, 0.1)).toEqual({ chain: false, samples: 0 });
});

test('the bandwidth test stops after one sample if the uplink is clearly fast or clearly slow', async () => {
  expect(await decide(fourNodes, 110)).toEqual({ chain: false, samples: 1 });
  expect(await decide(fourNodes, 1)).toEqual({ chain: true, samples: 1 });
});
