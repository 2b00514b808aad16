import { spawnSync } from 'node:child_process';
import { expect, it } from 'vitest';
import { heapFlags } from './heap.ts';

it('V8 recognises the heap flag (an unknown flag would only cause a warning)', () => {
  const { status, stderr } = spawnSync(process.execPath, [...heapFlags, '-e', ''], { encoding: 'utf8' });
  expect([status, stderr]).toEqual([0, '']);
});
