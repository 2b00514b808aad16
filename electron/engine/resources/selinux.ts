import type { SelinuxResource } from '../../../shared/plan/resources/selinux.ts';
import { runMutatingCommand, put } from '../node/verbs.ts';
import type { DiffInput, QuickKind } from './kind.ts';

const enforce = '/sys/fs/selinux/enforce';
const config = '/etc/selinux/config';

function parseMode({ observed: { files } }: DiffInput) {
  const before = files.get(config)?.toString('latin1') ?? '';
  const wanted = before.replace(/^SELINUX=[ \t]*enforcing/gim, 'SELINUX=permissive');
  return { now: files.get(enforce)?.toString().trim() === '1', atBoot: wanted !== before, wanted };
}

export const selinux: QuickKind<SelinuxResource> = {
  probes: () => ({ files: [enforce, config] }),
  differences: (_, current) => {
    const { now, atBoot } = parseMode(current);
    const aspects = [...(now ? ['current mode'] : []), ...(atBoot ? ['mode after a reboot'] : [])];
    return aspects.map((aspect) => ({ aspect, found: 'enforcing', wanted: 'permissive' }));
  },
  changes: (_, current) => {
    const { now, atBoot, wanted } = parseMode(current);
    // written as a whole file, so that a reset restores the original
    return [
      ...(now ? [runMutatingCommand(['setenforce', '0'])] : []),
      ...(atBoot ? [put(config, 0o644, Buffer.from(wanted, 'latin1'), 'keep')] : []),
    ];
  },
};
