import { expect, it } from 'vitest';
import { recognised } from '../recognised.fixture.ts';

it('names the table', () => {
  const log = [
    "iptables v1.8.10 (legacy): can't initialize iptables table `nat': Table does not exist (do you need to insmod?)",
    'Perhaps iptables or your kernel needs to be upgraded.',
  ].join('\n');
  expect(recognised(log)).toEqual(['iptables-missing', 'nat']);
  expect(recognised("iptables v1.8.10 (nf_tables): Chain 'KUBE-MARK-DROP' does not exist")).not.toContain('iptables-missing');
});
