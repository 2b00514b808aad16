import { kind, list } from '../../problems/define.ts';

/** Warnings about the number of masters and about changes to an existing cluster. */
export const clusterChangeProblems = {
  // `survives`: the number of member failures that etcd tolerates
  'check.even-members': kind<{ members: number }>({
    retry: false,
    en: (p) => ({
      what: 'An even number of nodes has the role etcd',
      found: `${p.members} members, which tolerate no more failures than ${p.members - 1}`,
      expected: '3 (tolerates 1 failure) or 5 (tolerates 2 failures)',
      remedies: ['Give the role etcd to one node more, or one fewer. A master can have it too'],
    }),
    zh: (p) => ({
      what: '具有 etcd 角色的节点为偶数台',
      found: `${p.members} 个成员，可容忍的故障数与 ${p.members - 1} 个成员相同`,
      expected: '3 台（容忍 1 台故障）或 5 台（容忍 2 台故障）',
      remedies: ['增加或减少一台具有 etcd 角色的节点；master 也可以具有该角色'],
    }),
  }),
  'check.quorum': kind<{ members: number; survives: number }>({
    retry: false,
    en: (p) => ({
      what: 'This number of members gives etcd poor fault tolerance',
      found: `etcd members: ${p.members}, of which ${p.survives === 0 ? 'none' : p.survives} can fail`,
      expected: '3 (tolerates 1 failure) or 5 (tolerates 2 failures)',
      remedies: ['Use three masters, or three nodes with the role etcd'],
    }),
    zh: (p) => ({
      what: 'etcd 成员的数量不利于容错',
      found: `${p.members} 台：可容忍 ${p.survives} 台故障`,
      expected: '3 台（容忍 1 台故障）或 5 台（容忍 2 台故障）',
      remedies: ['使用三台 master，或三台具有 etcd 角色的节点'],
    }),
  }),
  'check.second-master': kind<Record<string, never>>({
    retry: false,
    en: () => ({
      what: 'While etcd has only two members, it needs both for quorum',
      found: 'until the third member is promoted, writes block if either member is unavailable; no data is at risk',
      expected: 'a maintenance window: writes may block for up to 3 s',
      remedies: ['Add two masters at once: with three members the cluster survives the loss of one'],
    }),
    zh: () => ({
      what: '单 master 集群加入其他 master，etcd 会短暂处于两个成员缺一不可的状态',
      found: '在第三个成员获得投票权之前，只要两个成员之一没有应答，写入就会等待；数据没有风险',
      expected: '在允许写入最多等待 3 秒的时段进行',
      remedies: ['一次加入两台 master：有三个成员时，集群可容忍一台故障'],
    }),
  }),
  // the external load balancer needs the new masters as backends
  'check.balancer-to-tell': kind<{ masters: readonly string[]; balancer: string }>({
    retry: false,
    en: (p) => ({
      what: 'The new masters must be added to your load balancer',
      found: `to be added to the backend pool of ${p.balancer}: ${list(p.masters)}`,
      expected: 'every master in the backend pool; until then, the new masters receive no requests from the load balancer',
      remedies: ['Add the new masters to the backend pool after they have joined the cluster'],
    }),
    zh: (p) => ({
      what: '需要将新的 master 加入您的负载均衡器',
      found: `需要加入 ${p.balancer} 的后端：${list(p.masters, '、')}`,
      expected: '所有 master 都在负载均衡后端中；在此之前，新 master 不会通过 API 地址提供服务',
      remedies: ['在它们加入集群后，将其添加到负载均衡器'],
    }),
  }),
  'check.only-master-restarts': kind<Record<string, never>>({
    retry: false,
    en: () => ({
      what: 'The Kubernetes API is unavailable while its only master is reconfigured',
      found: 'one master; its API server restarts, which takes about half a minute',
      expected: 'a maintenance window for the API outage; pods keep running',
      remedies: ['Use three masters to keep the API available during such changes'],
    }),
    zh: () => ({
      what: '唯一的 master 应用新设置期间，Kubernetes API 没有应答',
      found: '只有一台 master，其 API server 会重新启动，约需半分钟',
      expected: '在业务空闲时进行。Pod 会继续运行',
      remedies: ['有三台 master 时，API 始终可用'],
    }),
  }),
  // cross-node pod traffic is interrupted while the CNI backend changes
  'check.pods-apart': kind<Record<string, never>>({
    retry: false,
    en: () => ({
      what: 'Pods on different nodes cannot reach each other for a few seconds',
      found: 'all nodes change the CNI backend at the same time, since nodes with different backends cannot reach each other',
      expected: 'a maintenance window',
      remedies: ['Afterwards restart pods that send large packets: until restarted, they keep the old backend’s MTU'],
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
      found: 'Flannel switches all nodes at once, within seconds; the other CNIs switch node by node',
      expected: 'a maintenance window',
      remedies: [`First allow UDP ${p.port} between all nodes in firewalls and security groups that Barque does not manage`],
    }),
    zh: (p) => ({
      what: '在所有节点改用新的 VXLAN 端口之前，不同节点上的 Pod 无法互相访问',
      found: 'Flannel 同时切换所有节点，需要几秒钟；其他网络插件逐个节点切换',
      expected: '在业务空闲时进行',
      remedies: [`请先在不由 Barque 管理的防火墙和安全组中放行所有节点之间的 UDP ${p.port}`],
    }),
  }),
  // a changed validity applies only from the next renewal
  'check.validity-later': kind<{ days: number }>({
    retry: false,
    en: (p) => ({
      what: 'The new validity applies only to newly issued certificates',
      found: `${p.days} days; existing certificates are unchanged`,
      expected: 'a certificate renewal, which applies the new validity to the existing certificates',
      remedies: [
        {
          cli: 'Run `barque certs renew` to replace the certificates, one master at a time',
          ui: 'Renew the certificates on the “Certificates” page; Barque replaces them one master at a time',
        },
      ],
    }),
    zh: (p) => ({
      what: '新的有效期只用于今后签发的证书',
      found: `${p.days} 天；现有证书不变`,
      expected: '如果现有证书也要采用，请续期',
      remedies: [{ cli: '`barque certs renew` 会逐台 master 更换证书', ui: '在“证书”页面续期证书：会逐台 master 更换' }],
    }),
  }),
  // drift: required sysctls were disabled, or swap was enabled again
  'check.settings-undone': kind<{ settings: readonly string[] }>({
    retry: true,
    en: (p) => ({
      what: 'Kernel settings on this node were changed after the deployment',
      found: list(p.settings),
      expected:
        'IP forwarding and bridge netfilter enabled (required for pod traffic), and swap disabled (required for the kubelet to restart)',
      remedies: [
        'Find what changed the settings, such as configuration management or a hardening script, and exclude this host from it',
        'In /etc/sysctl.conf, remove lines that disable these settings: tuned and `sysctl -p` apply that file last',
        'Then restore the settings: `modprobe br_netfilter; sysctl -p /etc/sysctl.d/99-zz-barque.conf; swapoff -a`',
      ],
    }),
    zh: (p) => ({
      what: '此节点的设置在部署后被更改',
      found: list(p.settings, '、'),
      expected: '开启转发和网桥过滤（Pod 通信需要）；关闭 swap（kubelet 下次启动需要）',
      remedies: [
        '找出更改的来源（如配置管理工具或加固脚本），并将此主机排除',
        '从 /etc/sysctl.conf 中删除关闭它们的行：tuned 和 `sysctl -p` 最后应用该文件',
        '然后恢复：`modprobe br_netfilter; sysctl -p /etc/sysctl.d/99-zz-barque.conf; swapoff -a`',
      ],
    }),
  }),
  // drift: installed binaries were deleted
  'check.programs-gone': kind<{ paths: readonly string[] }>({
    retry: true,
    en: (p) => ({
      what: 'Binaries on this node were removed after the deployment',
      found: `missing: ${list(p.paths)}`,
      expected: 'all binaries present: running services cannot restart without them',
      remedies: [
        'If a security agent quarantined them, restore and allowlist them',
        'Or copy them from another node of the same architecture',
      ],
    }),
    zh: (p) => ({
      what: '此节点的程序在部署后被删除',
      found: `缺少：${list(p.paths, '、')}`,
      expected: '程序齐全：否则正在运行的服务无法再次启动',
      remedies: ['如果被主机安全软件隔离，请恢复并加入白名单', '或从相同架构的其他节点复制'],
    }),
  }),
};
