import { spawnSync } from 'node:child_process';
import { expect, it } from 'vitest';
import { heapFlag } from './heap.ts';

it('the flag is known to this version of V8, which only warns about unknown ones', () => {
  const { status, stderr } = spawnSync(process.execPath, [heapFlag, '-e', ''], { encoding: 'utf8' });
  expect([status, stderr]).toEqual([0, '']);
});
