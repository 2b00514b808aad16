import { expect, it } from 'vitest';
import { requiredInotifyLimit } from './inotify.ts';

it('more than twelve nodes need more inotify instances than a kernel allows by default', () => {
  expect(requiredInotifyLimit(12, 128)).toBeUndefined();
  expect(requiredInotifyLimit(13, 128)).toBeGreaterThan(128);
  expect(requiredInotifyLimit(15, 1024)).toBeUndefined();
});
