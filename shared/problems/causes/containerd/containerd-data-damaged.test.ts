import { expect, it } from 'vitest';
import { recognised } from '../recognised.fixture.ts';

it('is recognised by the crash of bbolt', () => {
  const log = [
    'panic: assertion failed: Page expected to be: 3393, but self identifies as 6868074383292906018',
    'goroutine 99 [running]:',
    'go.etcd.io/bbolt._assert(...)',
  ].join('\n');
  expect(recognised(log)).toEqual(['containerd-data-damaged']);
  expect(recognised('panic: runtime error: invalid memory address or nil pointer dereference')).not.toContain(
    'containerd-data-damaged',
  );
});
