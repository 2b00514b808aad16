import { expect, it } from 'vitest';
import { recognised } from '../recognised.fixture.ts';

it('names the container and its pod', () => {
  const log =
    'back-off 5m0s restarting failed container=coredns pod=coredns-6955765f44-wm4vg_kube-system(78f85706-777f-431b-9cb6-528d9d3f1398)';
  expect(recognised(log)).toEqual(['container-crashes', 'coredns', 'coredns-6955765f44-wm4vg']);
  expect(recognised('Created container coredns')).not.toContain('container-crashes');
});
