import { kind, list } from '../../problems/define.ts';

/** The consequences of adding masters to an existing cluster. */
export const newMasters = {
  'check.second-master': kind<Record<string, never>>({
    retry: false,
    en: () => ({
      what: 'With a second master, etcd needs both members for a short time',
      found: 'until the third member has its vote, writes wait whenever one of the two does not answer; no data is at risk',
      expected: 'a time when writes may wait for up to 3 s',
      remedies: ['Add two masters at once: with three members the cluster survives the loss of one'],
    }),
    zh: () => ({
      what: '单 master 集群加入其他 master，etcd 会短暂处于两个成员缺一不可的状态',
      found: '在第三个成员获得投票权之前，只要两个成员之一没有应答，写入就会等待；数据没有风险',
      expected: '在允许写入最多等待 3 秒的时段进行',
      remedies: ['一次加入两台 master：有三个成员时，集群可容忍一台故障'],
    }),
  }),
  'check.balancer-to-tell': kind<{ masters: readonly string[]; balancer: string }>({
    retry: false,
    en: (p) => ({
      what: 'The new masters must be added to your load balancer',
      found: `to be added behind ${p.balancer}: ${list(p.masters)}`,
      expected: 'every master behind the endpoint; until then the new ones get no requests through it',
      remedies: ['Add them after they have joined'],
    }),
    zh: (p) => ({
      what: '您的负载均衡器还不知道新的 master',
      found: `需要加入 ${p.balancer} 的后端：${list(p.masters, '、')}`,
      expected: '所有 master 都在负载均衡后端中；在此之前，新 master 不会通过 API 地址提供服务',
      remedies: ['在它们加入集群后，将其添加到负载均衡器'],
    }),
  }),
};
