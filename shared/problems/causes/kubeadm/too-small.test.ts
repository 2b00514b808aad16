import { expect, it } from 'vitest';
import { recognised } from '../recognised.fixture.ts';

it('names the required minimum; a warning does not count', () => {
  const log = '[ERROR NumCPU]: the number of available CPUs 1 is less than the required 2';
  expect(recognised(log)).toEqual(['too-small', '2']);
  expect(recognised('[ERROR Mem]: the system RAM (957 MB) is less than the minimum 1700 MB')[0]).toBe('too-small');
  expect(recognised('[WARNING NumCPU]: the number of available CPUs 1 is less than the required 2')).not.toContain('too-small');
});
