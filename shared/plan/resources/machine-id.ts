import { commandLine, quoted } from '../../model/text/shell-quoting.ts';
import type { ResourceKind } from './resource-kind.ts';

/** The host's machine-id. */
export interface MachineIdResource {
  readonly kind: 'machine-id';
  readonly id: string;
}

export const machineIdFile = '/etc/machine-id';
/** A symlink to /etc/machine-id on most systems, but a copy on some. */
export const dbusIdFile = '/var/lib/dbus/machine-id';
/**
 * udev derives the MAC addresses of new NICs from the id that it read at start, and journalctl finds only logs stored under the
 * current id.
 */
export const reloadMachineIdCommand = ['systemctl', 'try-restart', 'systemd-udevd.service', 'systemd-journald.service'];

export const machineId: ResourceKind<MachineIdResource> = {
  label: { en: 'machine-id', zh: '机器标识' },
  action: { en: 'sets a new machine-id, and restarts udev and journald', zh: '设置新的 machine-id，并重启 udev 和 journald' },
  undoHint: {
    en: 'Write the old ID to /etc/machine-id, and restart the host.',
    zh: '将原值写回 /etc/machine-id，并重启主机。',
  },
  shell: ({ id }) =>
    [
      `echo ${quoted(id)} >${machineIdFile}`,
      `[ ! -f ${dbusIdFile} ] || echo ${quoted(id)} >${dbusIdFile}`,
      commandLine(reloadMachineIdCommand),
    ].join('\n'),
};
