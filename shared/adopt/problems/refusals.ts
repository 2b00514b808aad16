import { formatSize } from '../../model/text/size.ts';
import { faultName } from '../../plan/resources/fault.ts';
import { kind, list, type SamplesOf } from '../../problems/define.ts';

/** Why a host is not a master of a cluster that can be adopted. */
const refusals = {
  en: {
    nothing: 'no kubelet',
    worker: 'a kubelet, but no API server',
    other: 'no API server running as a static pod, or no /etc/kubernetes/admin.conf',
    old: 'a Kubernetes version older than 1.20',
  },
  zh: {
    nothing: '没有 kubelet',
    worker: '有 kubelet，但没有 API server',
    other: '没有以静态 Pod 运行的 API server，或没有 /etc/kubernetes/admin.conf',
    old: '更早的 Kubernetes 版本',
  },
};
export type Refusal = keyof typeof refusals.en;
const withDetail = (text: string, detail: string): string => (detail === '' ? text : `${text} (${detail})`);

/** The problems of adopted clusters. */
export const adoptProblems = {
  'adopt.not-kubeadm': kind<{ reason: Refusal; detail: string }>({
    retry: false,
    en: (p) => ({
      what: 'This host is not a master of a supported kubeadm cluster',
      found: withDetail(refusals.en[p.reason], p.detail),
      expected: 'a master that runs Kubernetes 1.20 or later, set up by kubeadm, KubeKey, Kubespray or sealos',
      remedies: [
        p.reason === 'old' || p.reason === 'other'
          ? 'Deploy a new cluster and move the workloads to it'
          : 'Enter the address of a master',
      ],
    }),
    zh: (p) => ({
      what: '该主机不是受支持的 kubeadm 集群的 master',
      found: withDetail(refusals.zh[p.reason], p.detail),
      expected: '由 kubeadm、KubeKey、Kubespray 或 sealos 安装的 Kubernetes 1.20 及以上版本的 master',
      remedies: [p.reason === 'old' || p.reason === 'other' ? '部署新集群，并迁移工作负载' : '请输入一台 master 的地址'],
    }),
  }),
  'adopt.own-cluster': kind<Record<string, never>>({
    retry: false,
    en: () => ({
      what: 'This cluster cannot be adopted because Barque deployed it',
      found: 'a Barque cluster ID on the host',
      expected: 'a cluster installed by another tool',
      remedies: [
        'Open the cluster’s existing workspace',
        {
          cli: 'If the workspace is lost: `barque workspace recover`',
          ui: 'If the workspace is lost, start a deployment with this master: the Nodes page offers to recover the workspace',
        },
      ],
    }),
    zh: () => ({
      what: '该集群由 Barque 部署',
      found: 'Barque 集群的标记',
      expected: '由其他工具安装的集群',
      remedies: [
        '打开它的工作区',
        {
          cli: '如工作区已丢失：`barque workspace recover`',
          ui: '如工作区已丢失，用这台 master 新建部署，节点页面会提示恢复工作区',
        },
      ],
    }),
  }),
  'adopt.unsupported': kind<{ path: string }>({
    retry: false,
    en: (p) => ({
      what: 'This operation is not available for an adopted cluster: Barque does not change or remove what it did not install',
      found: `${p.path} is the workspace of an adopted cluster`,
      expected: 'a cluster that Barque deployed',
      remedies: [
        {
          cli: 'With `-w`, these commands are supported: `status`, `diagnose`, `logs`, `scan`, `certs list|renew|extend-ca`, `backup`, `restore`, `etcd defrag`, `node cordon|drain|uncordon`, `reboot`, `drill`, `app`, `kubeconfig`, `kubectl`, `helm`, `resume`, `adopt`',
          ui: 'Use the operations that are enabled in the cluster’s “Actions” menu',
        },
        'For everything else, use the tool that installed the cluster',
      ],
    }),
    zh: (p) => ({
      what: '纳管的集群不支持此操作：Barque 不会更改或删除并非由它安装的内容',
      found: `${p.path} 是纳管集群的工作区`,
      expected: '由 Barque 部署的集群',
      remedies: [
        {
          cli: '使用 `-w` 时可用的命令：`status`、`diagnose`、`logs`、`scan`、`certs list|renew|extend-ca`、`backup`、`restore`、`etcd defrag`、`node cordon|drain|uncordon`、`reboot`、`drill`、`app`、`kubeconfig`、`kubectl`、`helm`、`resume`、`adopt`',
          ui: '请使用该集群“操作”菜单中可用的操作',
        },
        '其他操作请使用安装该集群的工具',
      ],
    }),
  }),
  'adopt.not-adopted': kind<{ path: string }>({
    retry: false,
    en: (p) => ({
      what: 'This workspace has no adopted cluster',
      found: `${p.path} belongs to a cluster deployed by Barque, or its cluster is no longer adopted`,
      expected: 'the workspace of an adopted cluster',
      remedies: [
        { cli: 'Adopt the cluster: `barque adopt HOST -w DIR`', ui: 'Choose “Open an existing cluster” on the start page' },
      ],
    }),
    zh: (p) => ({
      what: '该工作区没有纳管的集群',
      found: `${p.path} 属于由 Barque 部署的集群，或已解除纳管`,
      expected: '纳管集群的工作区',
      remedies: [{ cli: '纳管集群：`barque adopt 主机 -w 目录`', ui: '在首页选择“打开已有集群”' }],
    }),
  }),
  'adopt.other-cluster': kind<Record<string, never>>({
    retry: false,
    en: () => ({
      what: 'This host belongs to another cluster',
      found: 'a Kubernetes CA that differs from the adopted cluster’s',
      expected: 'the adopted cluster’s CA',
      remedies: ['Check the address. If the cluster was reinstalled or its CA replaced, adopt it into a new workspace'],
    }),
    zh: () => ({
      what: '该主机属于另一个集群',
      found: '其 Kubernetes CA 与纳管的集群不同',
      expected: '相同的 CA',
      remedies: ['请检查地址。如集群已重装或更换了 CA，请用新的工作区重新纳管'],
    }),
  }),
  'adopt.no-authority': kind<{ paths: readonly string[] }>({
    retry: false,
    en: (p) => ({
      what: 'These certificates cannot be renewed',
      found: `the issuing CA has expired, or its private key is missing, for ${list(p.paths)}`,
      expected: 'a valid CA with its private key (such as ca.key or ca-key.pem) in the same directory',
      remedies: [
        { cli: 'If the CA has expired: `barque certs extend-ca`', ui: 'If the CA has expired, extend the CAs' },
        'Copy the CA’s private key to the CA certificate’s directory on the masters; KubeKey 4 keeps the etcd CA key on the deployment machine',
        'Or have the CA’s owner issue the certificates',
      ],
    }),
    zh: (p) => ({
      what: '这些证书无法续期',
      found: `其 CA 已过期，或缺少 CA 私钥：${list(p.paths, '、')}`,
      expected: '有效的 CA，且私钥（如 ca.key 或 ca-key.pem）位于同一目录',
      remedies: [
        { cli: '如 CA 已过期：`barque certs extend-ca`', ui: '如 CA 已过期，请延长 CA 的有效期' },
        '将私钥复制到各 master 上 CA 证书所在的目录；KubeKey 4 将 etcd 的私钥保存在执行部署的机器上',
        '或请 CA 的持有者签发',
      ],
    }),
  }),
  'adopt.cannot-extend': kind<{ path: string; reason: 'intermediate' | 'no-key' }>({
    retry: false,
    en: (p) => ({
      what: `The CA ${p.path} cannot be extended`,
      found:
        p.reason === 'intermediate'
          ? 'an intermediate CA, issued by another CA'
          : 'no private key next to the CA certificate on any host',
      expected: 'a self-signed CA with its private key (such as ca.key or ca-key.pem) in the same directory',
      remedies: [
        p.reason === 'intermediate'
          ? 'Ask the owner of the parent CA to reissue this CA certificate with the same key'
          : 'Copy the CA’s private key to the CA certificate’s directory on one master; KubeKey 4 keeps the etcd CA key on the deployment machine, as pki/root.key',
      ],
    }),
    zh: (p) => ({
      what: `无法延长 CA ${p.path} 的有效期`,
      found: p.reason === 'intermediate' ? '这是由其他 CA 签发的中间 CA' : '所有主机上都没有与该 CA 证书同目录的私钥',
      expected: '自签名的 CA，且私钥（如 ca.key 或 ca-key.pem）位于同一目录',
      remedies: [
        p.reason === 'intermediate'
          ? '请上级 CA 的持有者使用同一密钥重新签发'
          : '将私钥复制到一台 master 上 CA 证书所在的目录；KubeKey 4 将 etcd 的 CA 私钥保存在执行部署的机器上（pki/root.key）',
      ],
    }),
  }),
  'adopt.api-down': kind<Record<string, never>>({
    retry: true,
    en: () => ({
      what: 'This operation needs the Kubernetes API',
      found: 'kubectl with admin.conf does not work on any master',
      expected: 'a ready API server behind the endpoint',
      remedies: ['Check the cluster’s assessment report. If certificates have expired, renew them first'],
    }),
    zh: () => ({
      what: '该操作需要 Kubernetes API',
      found: '没有任何 master 能用 admin.conf 执行 kubectl',
      expected: '访问入口后面有就绪的 API server',
      remedies: ['请查看评估报告。如证书已过期，请先续期'],
    }),
  }),
  'adopt.reboot-unsafe': kind<{ findings: readonly string[] }>({
    retry: true,
    en: (p) => ({
      what: 'This host would not rejoin the cluster after a reboot',
      found: list(p.findings),
      expected: 'systemd units and mounts enabled at boot, valid certificates, and no swap at boot',
      remedies: ['Fix these assessment findings first, or reboot only the other nodes'],
    }),
    zh: (p) => ({
      what: '该主机重启后无法重新加入集群',
      found: list(p.findings, '、'),
      expected: '各单元和挂载已设为开机启动、证书有效，且开机时不启用 swap',
      remedies: ['请先解决评估报告中的这些问题，或只重启其他节点'],
    }),
  }),
  'adopt.reboot-uncertain': kind<{ findings: readonly string[] }>({
    retry: true,
    en: (p) => ({
      what: 'This host may not work as before after a reboot',
      found: list(p.findings),
      expected: 'services that an enabled systemd unit starts, and no swap at boot',
      remedies: ['Check that something starts these programs, or turns swap off, at boot'],
    }),
    zh: (p) => ({
      what: '该主机重启后可能无法恢复原状',
      found: list(p.findings, '、'),
      expected: '各服务由已启用的 systemd 单元启动，且开机时不启用 swap',
      remedies: ['请确认开机时会启动这些程序，或会关闭 swap'],
    }),
  }),
  'adopt.etcd-unknown': kind<{ members: readonly string[] }>({
    retry: true,
    en: (p) => ({
      what: 'The state of some etcd members is unknown',
      found: `not recognised, or not queried: ${list(p.members)}`,
      expected: 'members that a static pod or a systemd unit starts with flags or environment variables, and that answer etcdctl',
      remedies: ['If etcdctl is missing, install it on these hosts', 'Otherwise use the tool that installed etcd'],
    }),
    zh: (p) => ({
      what: '部分 etcd 成员的状态未知',
      found: `未能识别或未能查询：${list(p.members, '、')}`,
      expected: '由静态 Pod 或 systemd 单元通过参数、环境变量启动，且能应答 etcdctl 的成员',
      remedies: ['如缺少 etcdctl，请在这些主机上安装', '否则请使用安装 etcd 的工具'],
    }),
  }),
  'adopt.etcd-left-out': kind<{ members: readonly string[] }>({
    retry: false,
    en: (p) => ({
      what: 'etcd’s own certificates are neither checked nor renewed',
      found: `no recognised etcd member on ${list(p.members)}`,
      expected: 'a static pod or a systemd unit that starts etcd with flags or environment variables',
      remedies: ['Check and renew the server and peer certificates of these members with the tool that installed etcd'],
    }),
    zh: (p) => ({
      what: 'etcd 自身的证书不会被检查或续期',
      found: `未能识别 ${list(p.members, '、')} 上的 etcd 成员`,
      expected: '通过参数或环境变量启动 etcd 的静态 Pod 或 systemd 单元',
      remedies: ['请用安装 etcd 的工具检查并续期这些成员的 server 和 peer 证书'],
    }),
  }),
  'adopt.etcd-split': kind<{ lineages: readonly string[] }>({
    retry: false,
    en: (p) => ({
      what: 'The hosts run separate etcd clusters',
      found: list(p.lineages, '; '),
      expected: 'one etcd cluster',
      remedies: ['Stop the members with the wrong data, and add them to the right cluster again', 'Or restore a backup'],
    }),
    zh: (p) => ({
      what: '这些主机运行着不同的 etcd 集群',
      found: list(p.lineages, '；'),
      expected: '同一个 etcd 集群',
      remedies: ['请停止数据有误的成员，并将其重新加入正确的集群', '或从备份恢复'],
    }),
  }),
  'adopt.encryption-key': kind<{ keys: readonly string[]; reason: 'missing' | 'changed' }>({
    retry: false,
    en: (p) => ({
      what: `This API server ${p.reason === 'missing' ? 'would' : 'may'} be unable to decrypt the Secrets in this backup`,
      found:
        p.reason === 'missing'
          ? `its encryption configuration lacks these keys, or has other secrets for them: ${list(p.keys)}`
          : `its encryption configuration has changed since the backup, which uses the keys ${list(p.keys)}`,
      expected: 'the encryption keys from the time of the backup',
      remedies: [
        'Add those keys to the file that --encryption-provider-config names, on every master',
        'Or choose a later backup',
      ],
    }),
    zh: (p) => ({
      what: `该 API server ${p.reason === 'missing' ? '将' : '可能'}无法解密此备份中的 Secret`,
      found:
        p.reason === 'missing'
          ? `其加密配置缺少这些密钥，或密钥内容不同：${list(p.keys, '、')}`
          : `其加密配置在备份之后有过更改，而备份使用了密钥 ${list(p.keys, '、')}`,
      expected: '备份时的加密密钥',
      remedies: ['请在每台 master 上将这些密钥加入 --encryption-provider-config 指定的文件', '或选择更新的备份'],
    }),
  }),
  'adopt.etcd-full': kind<{ size: number; quota: number }>({
    retry: false,
    en: (p) => ({
      what: 'etcd cannot accept writes: its database still fills the storage quota',
      found: formatSize(p.size),
      expected: `less than the quota of ${formatSize(p.quota)}`,
      remedies: ['Raise --quota-backend-bytes on every etcd member, or delete objects; then defragment again'],
    }),
    zh: (p) => ({
      what: 'etcd 的数据仍占满配额，无法写入',
      found: formatSize(p.size),
      expected: `小于配额 ${formatSize(p.quota)}`,
      remedies: ['调大各成员的 --quota-backend-bytes，或删除对象，然后再次整理碎片'],
    }),
  }),
  'adopt.etcd-failover': kind<{ fault: string; members: number }>({
    retry: false,
    en: (p) => ({
      what: 'The API servers keep sending requests to an unresponsive etcd member',
      found: `${faultName(p.fault, 'en')}: API requests timed out until the fault was reverted. Each API server lists ${p.members} members in --etcd-servers`,
      expected: 'API requests that succeed while one etcd member is unresponsive',
      remedies: [
        'With the installer, point each API server at the etcd member on its own host, and let the load balancer check /readyz',
        'Or accept the risk: a member that crashes closes its connections, so only a hung or unreachable member has this effect',
      ],
    }),
    zh: (p) => ({
      what: 'API server 持续向无响应的 etcd 成员发送请求',
      found: `${faultName(p.fault, 'zh')}：API 请求持续超时，直到故障恢复。每个 API server 的 --etcd-servers 都列出了 ${p.members} 个成员`,
      expected: '一个 etcd 成员无响应时，API 请求仍然成功',
      remedies: [
        '通过原安装工具让每个 API server 只使用本机的 etcd 成员，并让负载均衡器检查 /readyz',
        '或接受该风险：崩溃的成员会关闭连接，只有挂起或网络不通的成员才会造成这种影响',
      ],
    }),
  }),
  'adopt.other-data': kind<{ name: string }>({
    retry: false,
    en: (p) => ({
      what: 'The snapshot does not have the adopted cluster’s data, and was not saved',
      found: `${p.name} was taken after etcd had lost its data`,
      expected: 'a snapshot with the namespace kube-system that Barque has recorded',
      remedies: [
        'Restore an earlier backup',
        {
          cli: '`barque backup list --scheduled` lists the snapshots on the hosts, and `barque backup --snapshot NAME` fetches one',
        },
        'To keep the new data instead, release the cluster and adopt it again',
      ],
    }),
    zh: (p) => ({
      what: '快照中不是所纳管集群的数据，未予保存',
      found: `${p.name} 生成于 etcd 丢失数据之后`,
      expected: '包含 Barque 所记录的 kube-system 命名空间的快照',
      remedies: [
        '请从更早的备份恢复',
        { cli: '`barque backup list --scheduled` 列出主机上的快照，`barque backup --snapshot 名称` 取回其中一份' },
        '如需保留新数据，请解除纳管后重新纳管',
      ],
    }),
  }),
  'adopt.no-snapshot': kind<Record<string, never>>({
    retry: true,
    en: () => ({
      what: 'The hosts have no scheduled snapshot',
      found: 'no snapshot in /var/lib/barque/backups on any reachable host',
      expected: 'a snapshot from Barque’s backup timer',
      remedies: [{ cli: 'Schedule backups: `barque adopt --schedule-backup 6h`', ui: 'Schedule backups first' }],
    }),
    zh: () => ({
      what: '主机上没有定时快照',
      found: '可连接的主机的 /var/lib/barque/backups 中都没有快照',
      expected: '由 Barque 的备份定时器保存的快照',
      remedies: [{ cli: '启用定时备份：`barque adopt --schedule-backup 6h`', ui: '请先启用定时备份' }],
    }),
  }),
  'adopt.clock': kind<{ minutes: number }>({
    retry: true,
    en: (p) => ({
      what: 'This host’s clock differs from this computer’s',
      found: `a clock skew of ${p.minutes} minutes`,
      expected: 'a clock skew of 5 minutes at most; otherwise new certificates may not be valid on the host',
      remedies: ['Correct whichever clock is wrong, even if it was set back to work around expired certificates'],
    }),
    zh: (p) => ({
      what: '该主机与本机的时钟不一致',
      found: `相差 ${p.minutes} 分钟`,
      expected: '不超过 5 分钟，否则新证书在主机上可能无效',
      remedies: ['请校正有误的时钟。如曾因证书过期而回拨时钟，请现在校正'],
    }),
  }),
  'adopt.quorum': kind<{ available: number; members: number }>({
    retry: true,
    en: (p) => ({
      what: 'Restarting an etcd member would cause a loss of quorum',
      found: `${p.available} of ${p.members} members are available`,
      expected: 'enough members to keep quorum while one restarts',
      remedies: ['Bring the other members back online first'],
    }),
    zh: (p) => ({
      what: '重启 etcd 成员会导致失去 quorum',
      found: `${p.members} 个成员中有 ${p.available} 个可用`,
      expected: '除正在重启的成员外，仍有多数成员可用',
      remedies: ['请先恢复其他成员'],
    }),
  }),
  'adopt.no-etcd': kind<Record<string, never>>({
    retry: true,
    en: () => ({
      what: 'No etcd member can provide a snapshot',
      found: 'no etcd member on the reachable hosts has a leader',
      expected: 'a healthy member that runs as a static pod or a systemd unit',
      remedies: ['Check the cluster’s assessment report. If certificates have expired, renew them first'],
    }),
    zh: () => ({
      what: '没有可提供快照的 etcd 成员',
      found: '可连接的主机上没有具有 leader 的成员',
      expected: '以静态 Pod 或 systemd 单元运行、且工作正常的成员',
      remedies: ['请查看评估报告。如证书已过期，请先续期'],
    }),
  }),
  'adopt.no-space': kind<{ path: string; free: number; needed: number }>({
    retry: true,
    en: (p) => ({
      what: `Not enough disk space for ${p.path}`,
      found: `${formatSize(p.free)} free`,
      expected: formatSize(p.needed),
      remedies: ['Free up space on this host'],
    }),
    zh: (p) => ({
      what: `${p.path} 所在磁盘空间不足`,
      found: `剩余 ${formatSize(p.free)}`,
      expected: formatSize(p.needed),
      remedies: ['请释放该主机的磁盘空间'],
    }),
  }),
  'adopt.cannot-restore': kind<{ found: string; expected: string }>({
    retry: false,
    en: (p) => ({
      what: 'Barque cannot restore this backup on these hosts',
      found: p.found,
      expected: p.expected,
      remedies: [
        'Choose a backup that was made with the current members and versions, or restore manually, following etcd’s documentation',
      ],
    }),
    zh: (p) => ({
      what: 'Barque 无法在这些主机上恢复该备份',
      found: p.found,
      expected: p.expected,
      remedies: ['请选择成员和版本与当前一致的备份，或按 etcd 官方文档手动恢复'],
    }),
  }),
  'adopt.nothing-to-undo': kind<Record<string, never>>({
    retry: false,
    en: () => ({
      what: 'There is no restore to undo',
      found: 'no unfinished restore',
      expected: 'a restore that has stopped the control plane, and has not ended',
      remedies: ['To replace the data of a finished restore, restore another backup'],
    }),
    zh: () => ({
      what: '没有可以撤销的恢复',
      found: '没有未完成的恢复',
      expected: '已停止控制平面、但尚未结束的恢复',
      remedies: ['如需替换已恢复的数据，请恢复另一份备份'],
    }),
  }),
  'adopt.changed-meanwhile': kind<Record<string, never>>({
    retry: true,
    en: () => ({
      what: 'Another operation has run since this one was planned',
      found: 'a newer list of operations on a master',
      expected: 'the cluster as it was at planning',
      remedies: ['Start the operation again'],
    }),
    zh: () => ({
      what: '制定计划之后，集群上执行过其他操作',
      found: 'master 上有更新的操作列表',
      expected: '集群与制定计划时一致',
      remedies: ['请重新发起该操作'],
    }),
  }),
  'adopt.not-ready': kind<{ component: string; seconds: number }>({
    retry: true,
    en: (p) => ({
      what: `${p.component} has not become ready`,
      found: `not ready after ${p.seconds} s`,
      expected: 'ready',
      remedies: ['Check the logs of this component and the kubelet on this host, fix the cause, and start the operation again'],
    }),
    zh: (p) => ({
      what: `${p.component} 未就绪`,
      found: `${p.seconds} 秒后仍未就绪`,
      expected: '就绪',
      remedies: ['请在该主机上查看它和 kubelet 的日志，排除故障后重新执行该操作'],
    }),
  }),
};

export const adoptSamples: SamplesOf<typeof adoptProblems> = {
  'adopt.not-kubeadm': [
    { reason: 'worker', detail: 'https://10.0.0.11:6443' },
    { reason: 'other', detail: 'kubeasz' },
    { reason: 'old', detail: '1.18.20' },
    { reason: 'nothing', detail: '' },
  ],
  'adopt.own-cluster': [{}],
  'adopt.unsupported': [{ path: '/srv/shop.barque' }],
  'adopt.not-adopted': [{ path: '/srv/prod.barque' }],
  'adopt.other-cluster': [{}],
  'adopt.no-authority': [{ paths: ['/etc/ssl/etcd/ssl/server.crt'] }],
  'adopt.cannot-extend': (['intermediate', 'no-key'] as const).map((reason) => ({ path: '/etc/ssl/etcd/ssl/ca.crt', reason })),
  'adopt.api-down': [{}],
  'adopt.reboot-unsafe': [{ findings: ['unit-disabled: kubelet.service'] }],
  'adopt.reboot-uncertain': [{ findings: ['swap-at-boot'] }],
  'adopt.etcd-unknown': [{ members: ['m1', 'm2'] }],
  'adopt.etcd-left-out': [{ members: ['m1', 'm2', 'm3'] }],
  'adopt.etcd-split': [{ lineages: ['m1: revision 412, kube-system 5f0c1d2e', 'm2, m3: revision 8433, kube-system 91aa07c3'] }],
  'adopt.encryption-key': (['missing', 'changed'] as const).map((reason) => ({ keys: ['secretbox:v1:key'], reason })),
  'adopt.etcd-full': [{ size: 2.2e9, quota: 2 ** 31 }],
  'adopt.etcd-failover': [{ fault: 'etcd-member', members: 3 }],
  'adopt.no-snapshot': [{}],
  'adopt.other-data': [{ name: '20260131-060005' }],
  'adopt.clock': [{ minutes: 1440 }],
  'adopt.quorum': [{ available: 2, members: 3 }],
  'adopt.no-etcd': [{}],
  'adopt.no-space': [{ path: '/var/lib/etcd/barque-restore', free: 100_000_000, needed: 900_000_000 }],
  'adopt.cannot-restore': [{ found: 'Kubernetes 1.29.4', expected: 'Kubernetes 1.28.2' }],
  'adopt.nothing-to-undo': [{}],
  'adopt.changed-meanwhile': [{}],
  'adopt.not-ready': [{ component: 'kube-apiserver', seconds: 300 }],
};
