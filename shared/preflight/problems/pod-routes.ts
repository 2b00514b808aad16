import { kind, list } from '../../problems/define.ts';

/** Pods of different nodes that would not reach each other by routes. */
export const podRoutes = {
  'check.pods-beyond-networks': kind<{ networks: readonly string[] }>({
    retry: false,
    en: (p) => ({
      what: 'Pods would not reach those in another network',
      found: `nodes in ${list(p.networks)}, and a pod network that uses routes`,
      expected: 'all nodes in one network, since no router between networks knows the addresses of pods',
      remedies: ['Use VXLAN instead (`network.plugin.backend`)'],
    }),
    zh: (p) => ({
      what: '不同网段的节点上的 Pod 无法互通',
      found: `节点位于 ${list(p.networks, '、')}，而 Pod 网络使用路由方式`,
      expected: '所有节点在同一网段：网段之间的路由器不知道 Pod 的地址',
      remedies: ['改用 VXLAN（`network.plugin.backend`）'],
    }),
  }),
  'check.pods-behind-firewalld': kind({
    retry: false,
    en: () => ({
      what: 'firewalld will reject what other hosts send to the pods here',
      found: 'firewalld runs, and the pod network uses routes instead of VXLAN',
      expected: 'VXLAN: without it, API servers do not reach webhooks and metrics on other hosts, though pods reach each other',
      remedies: [
        'Use VXLAN between all nodes',
        'Or let Barque open it: set `firewall` to `manage`',
        'Or stop firewalld on all nodes: `systemctl disable --now firewalld`',
      ],
    }),
    zh: () => ({
      what: 'firewalld 会拒绝其他主机发往此处 Pod 的流量',
      found: 'firewalld 正在运行，而 Pod 网络使用路由而非 VXLAN',
      expected: '使用 VXLAN：否则尽管 Pod 之间可以互通，API server 无法访问其他主机上的 webhook 和监控指标',
      remedies: [
        '所有节点之间使用 VXLAN',
        '或由 Barque 放行：将 `firewall` 设为 `manage`',
        '或在所有节点上停用 firewalld：`systemctl disable --now firewalld`',
      ],
    }),
  }),
};
