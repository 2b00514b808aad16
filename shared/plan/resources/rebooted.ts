import type { ResourceKind } from './resource-kind.ts';

/**
 * Reboots a host once. Both paths are marker files that are written before the reboot: `requested` survives it, and `pending` is
 * on tmpfs. So the reboot is done when only `requested` exists.
 */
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
