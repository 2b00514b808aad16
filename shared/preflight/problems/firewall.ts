import { kind, list } from '../../problems/define.ts';

/** A running firewall that Barque is to leave alone. */
export const firewall = {
  'check.firewall': kind<{ services: readonly string[] }>({
    retry: false,
    en: (p) => ({
      what: 'A firewall runs on the host, and the spec says to leave it as it is',
      found: list(p.services),
      expected: 'a firewall that lets the traffic of the cluster through; otherwise the deployment fails',
      remedies: [
        {
          cli: 'Have it opened: `barque ports` lists what is needed',
          window: 'Have it opened: the page “Cluster settings” lists what is needed',
        },
        'Or let Barque open it, for these connections only: `firewall: manage`',
      ],
    }),
    zh: (p) => ({
      what: '主机上运行着防火墙，而配置要求不改动它',
      found: list(p.services, '、'),
      expected: '防火墙已放行集群所需的流量，否则部署会失败',
      remedies: [
        {
          cli: '请相关人员放行：`barque ports` 可列出所需的端口',
          window: '请相关人员放行：“集群配置”页面可列出所需的端口',
        },
        '或由 Barque 放行，且仅限这些连接：`firewall: manage`',
      ],
    }),
  }),
  'check.firewall-ipvs': kind<{ services: readonly string[] }>({
    retry: false,
    en: (p) => ({
      what: 'Pods would reach no service: the firewall drops what kube-proxy needs in IPVS mode',
      found: `${list(p.services)}, and \`merge.kubeadm.kubeProxy.mode\` is \`ipvs\``,
      expected: 'the usual mode, in which services work behind every firewall; or firewalld',
      remedies: [
        'Remove `merge.kubeadm.kubeProxy.mode`',
        'Or accept this if the firewall lets pods reach the addresses of services',
      ],
    }),
    zh: (p) => ({
      what: 'Pod 将无法访问任何 Service：防火墙会丢弃 IPVS 模式所需的流量',
      found: `${list(p.services, '、')}，且 \`merge.kubeadm.kubeProxy.mode\` 为 \`ipvs\``,
      expected: '使用默认模式（Service 在任何防火墙下均可用），或使用 firewalld',
      remedies: ['删除 `merge.kubeadm.kubeProxy.mode`', '如果防火墙已允许 Pod 访问 Service 地址，也可接受此项'],
    }),
  }),
};
