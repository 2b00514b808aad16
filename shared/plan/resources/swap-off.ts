import { swapMarkers } from '../../model/swap.ts';
import type { ResourceKind } from './resource-kind.ts';

/** Swap is off, and neither /etc/fstab nor a systemd unit turns it on again. */
export interface SwapResource {
  readonly kind: 'swap-off';
}

export const swapOff: ResourceKind<SwapResource> = {
  label: { en: 'swap', zh: '交换空间' },
  format: () => 'swap off',
  action: { en: 'turns swap off', zh: '关闭 swap' },
  undoHint: {
    en: `In /etc/fstab, remove "${swapMarkers.disabled}" and any line with "${swapMarkers.added}". Unmask the swap units in /etc/systemd/system, and run swapon -a.`,
    zh: `删除 /etc/fstab 中的“${swapMarkers.disabled}”以及含“${swapMarkers.added}”的行，取消屏蔽 /etc/systemd/system 中的 swap 单元，并执行 swapon -a。`,
  },
  chineseTerms: {
    'swap areas': '交换空间',
    'swap lines in /etc/fstab': '/etc/fstab 中的交换空间行',
    'swap units': '交换空间单元',
    none: '无',
  },
  // `swap_off` is a shell function of the runbook's script
  shell: () => 'swap_off /etc/fstab',
};
