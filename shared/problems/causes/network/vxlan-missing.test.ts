import { expect, it } from 'vitest';
import { recognised } from '../recognised.fixture.ts';

it('is not recognised in other errors of registering a network', () => {
  const log = [
    'I0128 10:22:38.496759       8 vxlan.go:123] VXLAN config: VNI=1 Port=0 GBP=false Learning=false DirectRouting=false',
    'E0128 10:22:38.500621       8 main.go:292] Error registering network: operation not supported',
  ].join('\n');
  expect(recognised(log)).toEqual(['vxlan-missing']);
  expect(recognised('Error registering network: Link not found')).not.toContain('vxlan-missing');
});
