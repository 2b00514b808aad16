import { expect, it } from 'vitest';
import { recognised } from '../recognised.fixture.ts';

it('is distinguished from a full disk', () => {
  const log = 'The node was low on resource: memory. Threshold quantity: 100Mi, available: 80Mi.';
  expect(recognised(log)).toEqual(['memory-pressure']);
  expect(recognised('KubeletHasSufficientMemory kubelet has sufficient memory available')).not.toContain('memory-pressure');
});
