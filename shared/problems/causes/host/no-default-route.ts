import type { KnownCause } from '../known-cause.ts';

/**
 * Without a default route, programs cannot find the host's own address, even if no internet is needed. kubernetes/kubeadm#2604
 * and #3102, flannel-io/flannel#1353.
 */
export const noDefaultRoute: KnownCause = {
  id: 'no-default-route',
  of: 'Linux',
  line: /unable to select an IP from default routes|unable to find default route|no default routes found in/i,
  words: {
    en: () => ({
      what: 'The host has no default route',
      todo: ['Give it one, even if the gateway leads nowhere: kubeadm and Flannel choose the address of the host by it'],
    }),
    zh: () => ({
      what: '主机没有默认路由',
      todo: ['添加一条默认路由，即使网关不通向任何地方：kubeadm 和 Flannel 据此选择主机地址'],
    }),
  },
  commands: () => ['ip route'],
};
