import { expect, it } from 'vitest';
import { recognised } from '../recognised.fixture.ts';

it('names the bridge and the address', () => {
  const log =
    'failed to setup network for sandbox "5db402": plugin type="bridge" failed (add): failed to set bridge addr: \\"cni0\\" already has an IP address different from 10.244.1.1/24';
  expect(recognised(log)).toEqual(['bridge-address', 'cni0', '10.244.1.1/24']);
  expect(recognised('failed to set bridge addr: could not add IP address to "cni0": file exists')).not.toContain(
    'bridge-address',
  );
});
