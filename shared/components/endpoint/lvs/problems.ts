import { kind, list, type SamplesOf } from '../../../problems/define.ts';
import { finding } from '../../../health/problems/define.ts';

/** A prerequisite of a director host; `nat` stands for iptables or nft. */
export type DirectorPrerequisite = 'ip_vs' | 'tar' | 'nat' | 'systemd';

/** Problems with LVS directors: the dedicated load balancer hosts in front of the API servers. */
export const lvsProblems = {
  'spec.directors': kind<{ path: string; found: number; kind: string; limit: number }>({
    retry: false,
    en: (p) => ({
      what: p.kind === 'lvs' ? 'The LVS endpoint requires director hosts' : '`directors` is only valid with an LVS endpoint',
      found: `${p.path} lists ${p.found} host(s), and the endpoint kind is ${p.kind}`,
      expected: p.kind === 'lvs' ? `1 to ${p.limit} hosts that are not cluster nodes; usually two` : 'no director hosts',
      remedies: [
        p.kind === 'lvs' ? 'List their addresses in `directors`' : 'Remove `directors`, or choose `lvs` as `endpoint.kind`',
      ],
    }),
    zh: (p) => ({
      what: p.kind === 'lvs' ? 'LVS 需要调度器' : '只有 LVS 使用调度器',
      found: `${p.path} 中有 ${p.found} 台，API 地址类型为 ${p.kind}`,
      expected: p.kind === 'lvs' ? `1 到 ${p.limit} 台不属于集群节点的主机，通常 2 台` : '没有调度器',
      remedies: [p.kind === 'lvs' ? '在 `directors` 中填写它们的地址' : '删除 `directors`，或将 `endpoint.kind` 设为 `lvs`'],
    }),
  }),
  'health.director': finding<{ missing: readonly string[] }>(
    (p) => [
      'An LVS director does not forward to every master',
      `Its backend pool is missing ${list(p.missing)}.`,
      'While this director holds the VIP, the masters missing from its pool receive no requests.',
      'Fix the problems reported for the missing masters. If none are reported, apply the spec again',
    ],
    (p) => [
      'LVS 调度器未转发到全部 master',
      `其后端缺少 ${list(p.missing, '、')}。`,
      '它持有虚拟 IP 期间，这些 master 收不到请求。',
      '先解决这些 master 的问题；如果没有，请重新应用配置',
    ],
  ),
  'check.director-lacks': kind<{ need: DirectorPrerequisite }>({
    retry: false,
    en: ({ need: missingPrerequisite }) => ({
      what: 'This host cannot be an LVS director',
      found: {
        ip_vs: 'the host’s kernel lacks the modules ip_vs and ip_vs_rr',
        tar: 'tar or gzip is not installed',
        nat: 'neither iptables nor nft is installed',
        systemd: 'the host does not run systemd',
      }[missingPrerequisite],
      expected: 'systemd, IPVS in the kernel, tar, gzip, and iptables or nft',
      remedies: ['Install the missing packages from the OS media', 'Or choose another host (`directors`)'],
    }),
    zh: ({ need: missingPrerequisite }) => ({
      what: '该主机不能用作 LVS 调度器',
      found: {
        ip_vs: '内核缺少 ip_vs 和 ip_vs_rr 模块',
        tar: '缺少 tar 或 gzip',
        nat: '既没有 iptables 也没有 nft',
        systemd: '未运行 systemd',
      }[missingPrerequisite],
      expected: 'systemd、内核支持 IPVS、tar、gzip，以及 iptables 或 nft',
      remedies: ['从系统安装介质安装缺少的软件', '或改用其他主机（`directors`）'],
    }),
  }),
  'check.director-in-use': kind<{ by: 'kubernetes' | 'ipvs' }>({
    retry: false,
    en: ({ by: usedBy }) => ({
      what: 'An LVS director needs a dedicated host',
      found:
        usedBy === 'ipvs'
          ? 'the host already has IPVS virtual services, which would be deleted'
          : 'the host is also a Kubernetes node',
      expected: 'a host without Kubernetes and without other IPVS rules',
      remedies: [
        'Choose another host (`directors`)',
        usedBy === 'ipvs'
          ? 'Or add the masters to the existing LVS configuration yourself, and choose `external` as `endpoint.kind`'
          : 'To reuse a director as a node, first remove it from `directors` and apply',
      ],
    }),
    zh: ({ by: usedBy }) => ({
      what: 'LVS 调度器需要独立的主机',
      found: usedBy === 'ipvs' ? '该主机上已有虚拟服务，部署会将其删除' : '该主机同时是 Kubernetes 节点',
      expected: '没有 Kubernetes、也没有其他 IPVS 规则的主机',
      remedies: [
        '改用其他主机（`directors`）',
        usedBy === 'ipvs'
          ? '或自行将各 master 加入该 LVS，并将 `endpoint.kind` 设为 `external`'
          : '原调度器需先通过一次应用配置移除，之后才能作为节点加入',
      ],
    }),
  }),
  // A practice cluster has simulated hosts.
  'check.director-practice': kind<Record<string, never>>({
    retry: false,
    en: () => ({
      what: 'A practice cluster cannot use LVS',
      found: 'LVS directors, which practice mode does not simulate',
      expected: 'an endpoint kind other than lvs',
      remedies: ['Choose another endpoint kind (`endpoint.kind`)'],
    }),
    zh: () => ({
      what: '演练集群无法使用 LVS',
      found: '配置了调度器，而演练不模拟调度器',
      expected: '其他类型的 API 地址',
      remedies: ['选择其他类型（`endpoint.kind`）'],
    }),
  }),
  'check.one-director': kind<Record<string, never>>({
    retry: false,
    en: () => ({
      what: 'A single LVS director is a single point of failure',
      found: 'one director',
      expected: 'two directors, so that the VIP can fail over',
      remedies: ['Add a second host to `directors`, now or later'],
    }),
    zh: () => ({
      what: '单台 LVS 调度器是单点故障',
      found: '只有一台调度器',
      expected: '两台，虚拟 IP 才能漂移',
      remedies: ['现在或之后在 `directors` 中添加第二台主机'],
    }),
  }),
  // An unreachable director is removed from the spec while LVS is still installed on it.
  'check.director-not-cleaned': kind<{ unit: string }>({
    retry: false,
    en: (p) => ({
      what: 'This LVS director will be removed without being cleaned up',
      found: 'the director is unreachable; if it comes back online, it may claim the VIP with an outdated list of masters',
      expected: 'the host stays powered off, or LVS is disabled on it',
      remedies: [`When the host is back online, run this on it: systemctl disable --now ${p.unit}`],
    }),
    zh: (p) => ({
      what: '该调度器将被移除，但不会被清理',
      found: '无法连接；它恢复后可能以过时的 master 列表接管虚拟 IP',
      expected: '该主机保持关机，或不再运行 LVS',
      remedies: [`恢复后在该主机上执行：systemctl disable --now ${p.unit}`],
    }),
  }),
};

export const lvsSamples: SamplesOf<typeof lvsProblems> = {
  'spec.directors': [
    { path: 'directors', found: 0, kind: 'lvs', limit: 8 },
    { path: 'directors', found: 2, kind: 'keepalived', limit: 8 },
  ],
  'health.director': [{ missing: ['m2'] }],
  'check.director-lacks': (['ip_vs', 'tar', 'nat', 'systemd'] as const).map((need) => ({ need })),
  'check.director-in-use': [{ by: 'kubernetes' }, { by: 'ipvs' }],
  'check.director-practice': [{}],
  'check.one-director': [{}],
  'check.director-not-cleaned': [{ unit: 'barque-lvs.service' }],
};
