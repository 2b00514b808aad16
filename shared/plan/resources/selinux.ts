import type { ResourceKind } from './resource-kind.ts';

/** SELinux does not enforce, now or after a reboot. */
export interface SelinuxResource {
  readonly kind: 'selinux';
}

export const selinux: ResourceKind<SelinuxResource> = {
  label: { en: 'SELinux mode', zh: 'SELinux 模式' },
  format: () => 'SELinux permissive',
  action: { en: 'sets SELinux to permissive', zh: '将 SELinux 设为宽容模式' },
  undoHint: {
    en: 'Set SELINUX=enforcing in /etc/selinux/config, and run setenforce 1.',
    zh: '在 /etc/selinux/config 中设置 SELINUX=enforcing，并执行 setenforce 1。',
  },
  chineseTerms: { 'current mode': '当前模式', 'mode after a reboot': '重启后的模式' },
  shell: () => "setenforce 0\nsed -i 's/^SELINUX=enforcing/SELINUX=permissive/' /etc/selinux/config",
};
