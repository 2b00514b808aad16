import { kind } from '../../problems/define.ts';

/** Problems with the certificates of a cluster: listing, renewing and exporting them. */
export const certificateProblems = {
  // `begun`: when the renewal started
  'certificates.renewal-unfinished': kind<{ begun: string }>({
    retry: false,
    en: (p) => ({
      what: 'A certificate renewal is incomplete',
      found: `a renewal that was started at ${p.begun}`,
      expected:
        'no renewal in progress: another operation could replace the certificates on all masters at once, not one master at a time',
      remedies: [{ cli: 'Complete the renewal: barque certs renew', ui: 'Resume the renewal on the “Certificates” page' }],
    }),
    zh: (p) => ({
      what: '证书续期尚未完成',
      found: `有一次续期开始于 ${p.begun}`,
      expected: '没有未完成的续期：续期逐台 master 进行，而其他操作可能同时更换所有 master 的证书',
      remedies: [{ cli: '继续完成续期：barque certs renew', ui: '在“证书”页面继续续期' }],
    }),
  }),
  'certificates.unknown-node': kind<{ nodes: readonly string[]; known: readonly string[] }>({
    retry: false,
    en: (p) => ({
      what: 'Node not found in this cluster',
      found: p.nodes.join(', '),
      expected: `one of ${p.known.join(', ')}`,
      remedies: ['Use the node names from the spec'],
    }),
    zh: (p) => ({
      what: '此集群中没有该节点',
      found: p.nodes.join('、'),
      expected: `以下之一：${p.known.join('、')}`,
      remedies: ['请使用配置中的节点名称'],
    }),
  }),
  'certificates.none': kind<{ path: string }>({
    retry: false,
    en: (p) => ({
      what: 'This cluster has no certificates yet',
      found: `no certificate in the workspace ${p.path}`,
      expected: 'a cluster that was deployed from this workspace',
      remedies: [
        { cli: 'Deploy the cluster first: barque apply', ui: 'Deploy the cluster first' },
        {
          cli: 'If the cluster was deployed from another workspace, use that workspace: -w WORKSPACE',
          ui: 'If the cluster was deployed from another workspace, open that workspace',
        },
      ],
    }),
    zh: (p) => ({
      what: '此集群还没有证书',
      found: `工作区 ${p.path} 中没有证书`,
      expected: '由此工作区部署的集群',
      remedies: [
        { cli: '请先部署集群：barque apply', ui: '请先部署集群' },
        { cli: '如果集群由其他工作区部署，请指定该工作区：-w 工作区', ui: '如果集群由其他工作区部署，请打开该工作区' },
      ],
    }),
  }),
};
