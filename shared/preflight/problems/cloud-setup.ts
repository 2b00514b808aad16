import { kind, list } from '../../problems/define.ts';

/** A service that changes the routing of a host. */
export const cloudSetup = {
  'check.cloud-setup': kind<{ units: readonly string[] }>({
    retry: true,
    en: (p) => ({
      what: "nm-cloud-setup may route the pods' traffic past the pod network",
      found: `enabled: ${list(p.units)}`,
      expected: 'disabled: its routing rules come before the routes to pods',
      remedies: ['Disable it and restart the host, unless the host gets additional addresses from it'],
    }),
    zh: (p) => ({
      what: 'nm-cloud-setup 可能使 Pod 流量绕过 Pod 网络',
      found: `已启用：${list(p.units, '、')}`,
      expected: '已禁用：它添加的策略路由优先于到 Pod 的路由',
      remedies: ['如果主机不依赖它配置辅助 IP，请将其禁用并重启主机'],
    }),
  }),
};
