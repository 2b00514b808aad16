import type { KnownCause } from '../known-cause.ts';

/**
 * The module br_netfilter is not loaded, so the rules of services do not apply to the traffic of pods. flannel-io/flannel#2166
 * and #2068.
 */
export const bridgeFilterOff: KnownCause = {
  id: 'bridge-filter-off',
  of: 'Linux',
  line: /\/proc\/sys\/net\/bridge\/bridge-nf-call-ip6?tables(?:: no such file or directory| does not exist)/i,
  words: {
    en: () => ({
      what: 'The kernel module `br_netfilter` is not loaded',
      todo: ['Load it, and see that nothing unloads it or forbids it (`/etc/modprobe.d`)'],
    }),
    zh: () => ({
      what: '内核模块 `br_netfilter` 未加载',
      todo: ['加载该模块，并确认没有配置将其卸载或禁用（`/etc/modprobe.d`）'],
    }),
  },
  commands: () => ['modprobe br_netfilter'],
};
