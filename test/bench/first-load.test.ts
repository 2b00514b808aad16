import { expect, it } from 'vitest';
import { measureFirstLoad, maxFirstLoadKb } from './first-load.ts';

it(`the first page needs at most ${maxFirstLoadKb} KB of scripts, gzipped`, async () => {
  const size = (await measureFirstLoad()) / 1000;
  expect(size).toBeLessThanOrEqual(maxFirstLoadKb);
  // React alone is larger, so a smaller size means that the chunks were not found
  expect(size).toBeGreaterThan(60);
});
