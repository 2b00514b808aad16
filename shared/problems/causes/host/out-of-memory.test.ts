import { expect, it } from 'vitest';
import { recognised } from '../recognised.fixture.ts';

it('names the process that was killed, or the one that needed more memory', () => {
  const log = [
    'kernel: etcd invoked oom-killer: gfp_mask=0x14000c0(GFP_KERNEL), nodemask=(null),  order=0, oom_score_adj=0',
    'kernel: Out of memory: Killed process 13717 (etcd) total-vm:10612524kB, anon-rss:1517344kB',
  ].join('\n');
  expect(recognised(log)).toEqual(['out-of-memory', 'etcd']);
  expect(recognised('Memory: 26.6M')).not.toContain('out-of-memory');
});
