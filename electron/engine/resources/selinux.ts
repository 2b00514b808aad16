import type { SelinuxResource } from '../../../shared/plan/resources/selinux.ts';
import { runMutatingCommand, put } from '../node/verbs.ts';
import type { DiffInput, BatchedHandler } from './kind.ts';

const enforce = '/sys/fs/selinux/enforce';
const config = '/etc/selinux/config';

function parseMode({ observed: { files } }: DiffInput) {
  const before = files.get(config)?.toString('latin1') ?? '';
  const permissiveConfig = before.replace(/^SELINUX=[ \t]*enforcing/gim, 'SELINUX=permissive');
  const isEnforcing = files.get(enforce)?.toString().trim() === '1';
  return { isEnforcing, isEnforcingAtBoot: permissiveConfig !== before, permissiveConfig };
}

/** Switches SELinux from enforcing to permissive, both now and in the boot configuration. */
export const selinux: BatchedHandler<SelinuxResource> = {
  probes: () => ({ files: [enforce, config] }),
  differences: (_, current) => {
    const { isEnforcing, isEnforcingAtBoot } = parseMode(current);
    const aspects = [...(isEnforcing ? ['current mode'] : []), ...(isEnforcingAtBoot ? ['mode after a reboot'] : [])];
    return aspects.map((aspect) => ({ aspect, found: 'enforcing', wanted: 'permissive' }));
  },
  changes: (_, current) => {
    const { isEnforcing, isEnforcingAtBoot, permissiveConfig } = parseMode(current);
    // the whole file is replaced and the original backed up (`keep`), so that a reset can restore it
    return [
      ...(isEnforcing ? [runMutatingCommand(['setenforce', '0'])] : []),
      ...(isEnforcingAtBoot ? [put(config, 0o644, Buffer.from(permissiveConfig, 'latin1'), 'keep')] : []),
    ];
  },
};
