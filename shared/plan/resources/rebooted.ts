import type { ResourceKind } from './resource-kind.ts';

/** The host has booted since the file `requested` was written. `pending` is a file on tmpfs, which disappears at boot. */
export interface RebootedResource {
  readonly kind: 'rebooted';
  readonly requested: string;
  readonly pending: string;
}

export const rebooted: ResourceKind<RebootedResource> = {
  label: { en: 'reboot', zh: '重启' },
  format: () => 'reboot',
  action: { en: 'reboots the host', zh: '重启主机' },
  chineseTerms: { rebooted: '已重启' },
  shell: () => 'systemctl reboot',
};
