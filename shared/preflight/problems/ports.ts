import { kind } from '../../problems/define.ts';

/** Ports that are in use. */
export const ports = {
  'check.port-taken': kind<{ port: number; protocol: string; component: string }>({
    retry: false,
    en: (p) => ({
      what: 'A port that the cluster needs is in use',
      found: `something listens on ${p.port}/${p.protocol}`,
      expected: `free for ${p.component}`,
      remedies: [`Find out what it is (\`ss -lnp 'sport = :${p.port}'\`) and stop or move it; Barque does not do that`],
    }),
    zh: (p) => ({
      what: '集群需要的端口已被占用',
      found: `${p.port}/${p.protocol} 已有程序监听`,
      expected: `空闲，供 ${p.component} 使用`,
      remedies: [`查看占用者：\`ss -lnp 'sport = :${p.port}'\`；请自行迁移或停止，Barque 不会动它`],
    }),
  }),
};
