import { kind } from '../../problems/define.ts';

/** The two back ends of iptables. */
export const iptables = {
  'check.iptables-mixed': kind<{ used: string; other: string; drops: number }>({
    retry: true,
    en: (p) => ({
      what: 'Packets are dropped by rules that iptables does not show',
      found: `iptables uses ${p.used}; rules or policies of ${p.other} that drop: ${p.drops}`,
      expected: 'rules in one back end: the kernel applies both, and what one drops the other cannot allow',
      remedies: [`Read them with \`iptables-${p.other}-save\`, then move or remove them`],
    }),
    zh: (p) => ({
      what: '存在 iptables 不显示的丢包规则',
      found: `iptables 使用 ${p.used} 后端；${p.other} 后端中有 ${p.drops} 条丢包规则或策略`,
      expected: '规则只在一个后端中：内核会同时执行两者，一方丢弃的包另一方无法放行',
      remedies: [`用 \`iptables-${p.other}-save\` 查看这些规则，然后迁移或删除`],
    }),
  }),
  'check.iptables-old': kind<{ version: string }>({
    retry: true,
    en: (p) => ({
      what: 'This iptables has faults in its nft back end',
      found: `iptables ${p.version} (nf_tables)`,
      expected: '1.8.3 or newer: older ones do not find rules again, so Kubernetes adds them over and over',
      remedies: ['Update the package iptables'],
    }),
    zh: (p) => ({
      what: '此版本 iptables 的 nft 后端存在缺陷',
      found: `iptables ${p.version} (nf_tables)`,
      expected: '1.8.3 或更高：更早的版本查不到已有规则，Kubernetes 会反复添加',
      remedies: ['升级 iptables 软件包'],
    }),
  }),
};
