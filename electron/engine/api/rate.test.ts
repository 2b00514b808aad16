import { expect, it } from 'vitest';
import { Rate } from './rate.ts';

it('measures the transfer rate over the last seconds, and estimates the remaining time', () => {
  let now = 0;
  const rate = new Rate(() => now);
  rate.reset();
  expect(rate.at(0, 1000)).toEqual({ rate: 0 });
  now = 1000;
  expect(rate.at(100, 1000)).toEqual({ rate: 100, left: 9 });
  // after a long pause the earlier rate does not count
  for (now = 2000; now <= 20_000; now += 1000) rate.at(100, 1000);
  expect(rate.at(100, 1000)).toEqual({ rate: 0 });
  rate.reset();
  expect(rate.at(500, 1000)).toEqual({ rate: 0 });
});
