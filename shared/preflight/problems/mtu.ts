import { kind } from '../../problems/define.ts';

/** NICs that take frames of different sizes. */
export const mtu = {
  'check.mtu': kind<{ sizes: readonly string[] }>({
    retry: true,
    en: (p) => ({
      what: "The nodes' NICs have different MTUs",
      found: p.sizes.join('; '),
      expected: 'the same on all; otherwise large packets may get lost between nodes, while small ones arrive',
      remedies: ['Set the same MTU on all nodes, one that the switches between them support'],
    }),
    zh: (p) => ({
      what: '各节点网卡的 MTU 不一致',
      found: p.sizes.join('；'),
      expected: '全部一致；否则节点之间的大包可能丢失，而小包正常',
      remedies: ['将所有节点设为相同且交换机支持的 MTU'],
    }),
  }),
};
