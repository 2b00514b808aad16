import { expect, it } from 'vitest';
import { recognised } from '../recognised.fixture.ts';

it("is recognised in the kernel's log, and not taken for a full host", () => {
  expect(recognised('Memory cgroup out of memory: Killed process 28438 (java) total-vm:4000000kB')).toEqual([
    'container-memory',
    'java',
  ]);
});
