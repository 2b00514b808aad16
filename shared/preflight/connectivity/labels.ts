import type { Language } from '../../model/language.ts';

const en = {
  title: 'Connections between nodes',
  lead: 'Before anything is changed, the nodes test each other: every port and protocol that the cluster uses, MTU-sized packets, and host names.',
  corner: 'Source ↓ / destination →',
  clock: 'Clock offset',
  results: { passed: 'all reachable', failed: 'unreachable', untried: 'partly tested', none: 'not applicable' },
  truncationNote: (shown: number, all: number) => `columns show the ${shown} of ${all} nodes with the most failures`,
  details: 'Failed or untested',
  headers: ['Source', 'Destination', 'Connection', 'Result'],
  name: 'host name',
  resolvesTo: (address: string) => `resolves to ${address}`,
  notTried: (reason: string) => `untested: ${reason}`,
};

/** The labels of the connectivity matrix, in the UI and in the report. */
export const connectivityLabels: Readonly<Record<Language, typeof en>> = {
  en,
  zh: {
    title: '节点之间的连接',
    lead: '在做任何更改之前，节点之间互相测试：集群用到的每个端口和协议、达到 MTU 上限的数据包，以及主机名。',
    corner: '源 ↓ 目的 →',
    clock: '时钟偏差',
    results: { passed: '全部连通', failed: '不通', untried: '未全部测试', none: '无需测试' },
    truncationNote: (shown, all) => `各列为 ${all} 个节点中结果最差的 ${shown} 个`,
    details: '不通或未测试的连接',
    headers: ['源', '目的', '项目', '结果'],
    name: '主机名',
    resolvesTo: (address) => `解析为 ${address}`,
    notTried: (reason) => `未测试：${reason}`,
  },
};
