import { expect, it } from 'vitest';
import { recognised } from '../recognised.fixture.ts';

it('names the module and the kernel', () => {
  const log = [
    'modprobe: FATAL: Module ip_tables not found in directory /lib/modules/4.4.0-119-generic',
    "iptables v1.6.0: can't initialize iptables table `nat': Table does not exist (do you need to insmod?)",
  ].join('\n');
  expect(recognised(log)).toEqual(['kernel-updated', 'ip_tables', '4.4.0-119-generic']);
  expect(recognised('Failed to load kernel module ip_vs with modprobe. You can ignore this message')).not.toContain(
    'kernel-updated',
  );
});
