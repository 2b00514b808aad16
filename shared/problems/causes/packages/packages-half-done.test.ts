import { expect, it } from 'vitest';
import { recognised } from '../recognised.fixture.ts';

it("is recognised by apt's message", () => {
  const log = "E: dpkg was interrupted, you must manually run 'sudo dpkg --configure -a' to correct the problem.";
  expect(recognised(log)).toEqual(['packages-half-done']);
  expect(recognised('dpkg: warning: files list file for package is missing')).not.toContain('packages-half-done');
});
