import { expect, it } from 'vitest';
import { recognised } from '../recognised.fixture.ts';

it.each([
  [
    'E0301 09:00:00.000001 1 main.go:359] Error registering network: failed to acquire lease: subnet "10.244.0.0/16" specified in the flannel net config doesn\'t contain "172.20.1.0/24" PodCIDR of the "w1" node',
    ['10.244.0.0/16', '172.20.1.0/24'],
  ],
])('names both networks: %s', (line, named) => {
  expect(recognised(line)).toEqual(['flannel-other-network', ...named]);
});

it.each(['Error registering network: failed to acquire lease: node "w1" pod cidr not assigned'])(
  'is not a line that only resembles it: %s',
  (line) => {
    expect(recognised(line)).not.toContain('flannel-other-network');
  },
);
