import { kind } from '../../problems/define.ts';

/** What to know before settings of an existing cluster are changed. */
export const settings = {
  'check.only-master-restarts': kind<Record<string, never>>({
    retry: false,
    en: () => ({
      what: 'The Kubernetes API does not answer while its only master gets the new settings',
      found: 'one master; its API server starts again, which takes about half a minute',
      expected: 'a time when this does no harm. Pods go on running',
      remedies: ['With three masters the API stays available'],
    }),
    zh: () => ({
      what: '唯一的 master 应用新设置期间，Kubernetes API 没有应答',
      found: '只有一台 master，其 API server 会重新启动，约需半分钟',
      expected: '在业务空闲时进行。Pod 会继续运行',
      remedies: ['有三台 master 时，API 始终可用'],
    }),
  }),
  'check.pods-apart': kind<Record<string, never>>({
    retry: false,
    en: () => ({
      what: 'Pods on different nodes cannot reach each other for some seconds',
      found:
        'all nodes change the way in which pods are reached at the same time, since a node with the former way does not reach the others',
      expected: 'a time when this does no harm',
      remedies: ['Afterwards restart pods that send large packets: they keep the packet size of the former way until then'],
    }),
    zh: () => ({
      what: '不同节点上的 Pod 会有几秒钟无法互相访问',
      found: '所有节点同时切换节点间 Pod 通信方式，因为方式不同的节点之间不通',
      expected: '在业务空闲时进行',
      remedies: ['之后请重启需要发送大数据包的 Pod：在重启之前，它们仍使用原方式的数据包大小'],
    }),
  }),
  'check.vxlan-port-changes': kind<{ port: number }>({
    retry: false,
    en: (p) => ({
      what: 'Pods on different nodes cannot reach each other until all nodes have the new VXLAN port',
      found: 'Flannel changes all nodes at once, in some seconds; Calico and Canal change one node after the other',
      expected: 'a time when this does no harm',
      remedies: [`First allow UDP ${p.port} between all nodes in firewalls and security groups that Barque does not manage`],
    }),
    zh: (p) => ({
      what: '在所有节点改用新的 VXLAN 端口之前，不同节点上的 Pod 无法互相访问',
      found: 'Flannel 同时切换所有节点，需要几秒钟；Calico 和 Canal 逐个节点切换',
      expected: '在业务空闲时进行',
      remedies: [`请先在不由 Barque 管理的防火墙和安全组中放行所有节点之间的 UDP ${p.port}`],
    }),
  }),
  'check.validity-later': kind<{ days: number }>({
    retry: false,
    en: (p) => ({
      what: 'The new validity is for certificates that are made from now on',
      found: `${p.days} days; existing certificates stay as they are`,
      expected: 'a renewal, if the existing certificates should have it too',
      remedies: [
        {
          cli: '`barque certs renew` replaces them, one master after the other',
          window: 'Renew the certificates on the page “Certificates”: that replaces them, one master after the other',
        },
      ],
    }),
    zh: (p) => ({
      what: '新的有效期只用于今后签发的证书',
      found: `${p.days} 天；现有证书不变`,
      expected: '如果现有证书也要采用，请续期',
      remedies: [{ cli: '`barque certs renew` 会逐台 master 更换证书', window: '在“证书”页面续期证书：会逐台 master 更换' }],
    }),
  }),
};
