import { expect, it } from 'vitest';
import { firstLoad, mostFirstLoad } from './first-load.ts';

it(`the first page needs at most ${mostFirstLoad} KB of scripts, gzipped`, async () => {
  const size = (await firstLoad()) / 1000;
  expect(size).toBeLessThanOrEqual(mostFirstLoad);
  // React alone is larger, so a smaller size means that the chunks were not found
  expect(size).toBeGreaterThan(60);
});
