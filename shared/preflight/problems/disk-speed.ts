import { kind } from '../../problems/define.ts';

/** A disk that is too slow for etcd. */
export const diskSpeed = {
  'check.slow-disk': kind<{ path: string; ms: number; mostMs: number }>({
    retry: true,
    en: (p) => ({
      what: 'The disk is too slow for etcd',
      found: `a synced write for ${p.path} took ${p.ms} ms on average`,
      expected: `${p.mostMs} ms or less: on slower disks etcd loses its leader under load`,
      remedies: ["Store etcd's data on an SSD (`storage.etcd`)", 'If the disk was only busy, check again'],
    }),
    zh: (p) => ({
      what: '磁盘速度达不到 etcd 的要求',
      found: `${p.path} 所在磁盘的同步写入平均耗时 ${p.ms} ms`,
      expected: `不超过 ${p.mostMs} ms：磁盘过慢时，etcd 在高负载下会频繁换主`,
      remedies: ['将 etcd 数据放到 SSD 上（`storage.etcd`）', '如果磁盘只是暂时繁忙，请重新检查'],
    }),
  }),
};
