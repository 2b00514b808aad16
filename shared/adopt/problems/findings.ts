import type { Language } from '../../model/language.ts';
import { kind, type SamplesOf } from '../../problems/define.ts';

/** What each finding means, and what to do about it. */
export const findingTexts = {
  'data-replaced': {
    en: [
      'The cluster’s data has been replaced, on some or all etcd members',
      'etcd has probably started with an empty data directory. If several etcd clusters are listed, stop the members with the wrong data, and add them to the right cluster again. Otherwise restore a backup.',
    ],
    zh: [
      '部分或全部 etcd 成员上的集群数据已被替换',
      'etcd 可能以空数据目录启动了。如列出了多个 etcd 集群，请停止数据有误的成员，并将其重新加入正确的集群；否则请从备份恢复。',
    ],
  },
  'nodes-unknown': {
    en: [
      'The list of nodes may be incomplete',
      'No API server returned the node list. Workers are discovered as soon as an API server responds.',
    ],
    zh: ['节点列表可能不完整', '没有 API server 返回节点列表。API 恢复后即可发现 worker。'],
  },
  'etcd-unknown': {
    en: [
      'etcd could not be inspected',
      'Barque recognises members that a static pod or a systemd unit starts with flags or environment variables. A member that runs outside a container needs etcdctl on its host.',
    ],
    zh: [
      '无法检查 etcd',
      'Barque 能识别由静态 Pod 或 systemd 单元通过参数、环境变量启动的成员。不在容器中运行的成员，其主机上需要有 etcdctl。',
    ],
  },
  'etcd-single-server': {
    en: ['Single point of failure: API servers depend on a single remote etcd member', 'List all members in --etcd-servers.'],
    zh: ['单点故障：API server 只使用另一台主机上的一个 etcd 成员', '请在 --etcd-servers 中列出所有成员。'],
  },
  'endpoint-single': {
    en: [
      'Single point of failure: kubelets reach the API through one master',
      'Point the kubelets at a VIP or a load balancer in front of all masters.',
    ],
    zh: ['单点故障：kubelet 只通过一台 master 访问 API', '请改为指向所有 master 之前的 VIP 或负载均衡器。'],
  },
  'endpoint-unverified': {
    en: [
      'Kubelets use a load balancer that was not inspected',
      'Check that the load balancer is redundant and has every master as a backend.',
    ],
    zh: ['kubelet 使用的负载均衡器未经检查', '请确认它有冗余，且后端包含所有 master。'],
  },
  'unit-disabled': {
    en: ['A program that the cluster needs runs outside a systemd unit', 'Check what starts it after a reboot.'],
    zh: ['集群所需的程序不在 systemd 单元中运行', '请确认主机重启后由谁启动它。'],
  },
  'certificates-not-loaded': {
    en: [
      'Components have not been restarted since their kubeconfig changed',
      'The components may still use the old certificate. Renewing certificates with Barque restarts them.',
    ],
    zh: ['kubeconfig 更改后组件尚未重启', '它们可能仍在使用旧证书。用 Barque 续期时会重启这些组件。'],
  },
  'renewal-job-broken': {
    en: [
      'A timer for certificate renewal cannot run',
      'Its program is missing or not executable. Fix the unit, or renew the certificates with Barque before they expire.',
    ],
    zh: ['用于续期证书的定时器无法运行', '其程序不存在或不可执行。请修复该单元，或在证书到期前用 Barque 续期。'],
  },
  'no-backup': {
    en: [
      'No etcd backup was found',
      'No timer or cron job on the hosts takes etcd snapshots, and this workspace has no backup from the last 7 days. Back up now.',
    ],
    zh: ['未发现 etcd 备份', '主机上没有保存快照的定时器或 cron 任务，工作区中也没有 7 天内的备份。请立即备份。'],
  },
  'clock-skew': {
    en: ['Host clocks differ from this computer’s clock', 'Find out which clock is wrong, and synchronise it.'],
    zh: ['主机与本机的时钟不一致', '请校准有误的时钟。'],
  },
  'etcd-corrupting': {
    en: ['etcd 3.5.0 to 3.5.2 can corrupt its data', 'Upgrade etcd to the latest patch release of 3.5.'],
    zh: ['etcd 3.5.0 至 3.5.2 可能损坏数据', '请将 etcd 升级到 3.5 的最新补丁版本。'],
  },
  'kubernetes-unsupported': {
    en: [
      'This Kubernetes version no longer gets security fixes',
      'Upgrade with the tool that installed the cluster, or move the workloads to a new cluster.',
    ],
    zh: ['此 Kubernetes 版本已不再获得安全修复', '请用原安装工具升级，或将工作负载迁移到新集群。'],
  },
  'etcd-old': {
    en: ['etcd is older than 3.5', 'Upgrade etcd when you upgrade the cluster.'],
    zh: ['etcd 版本低于 3.5', '请随集群一同升级。'],
  },
  dockershim: {
    en: [
      'Nodes use Docker through dockershim, which Kubernetes 1.24 removed',
      'Migrate to containerd or cri-dockerd before an upgrade.',
    ],
    zh: ['节点通过 dockershim 使用 Docker，Kubernetes 1.24 已将其移除', '升级前请改用 containerd 或 cri-dockerd。'],
  },
  'containerd-old': {
    en: [
      'Nodes run containerd 1.x, which Kubernetes will stop supporting',
      'Upgrade containerd to 2.0 or later. The end of support was announced for Kubernetes 1.38.',
    ],
    zh: [
      '节点使用 containerd 1.x，Kubernetes 将不再支持它',
      '请将 containerd 升级到 2.0 或更高版本。上游曾宣布自 Kubernetes 1.38 起停止支持。',
    ],
  },
  'authority-key-missing': {
    en: [
      'A CA’s private key was not found on any host',
      'Find out who has the key: it is required to renew the certificates that this CA issued.',
    ],
    zh: ['所有主机上都没有某个 CA 的私钥', '请确认私钥由谁保管：没有私钥就无法续期它签发的证书。'],
  },
  'renewal-job': {
    en: [
      'A timer or cron job renews certificates',
      'The job may restart the control plane when it runs. Barque does not modify the job.',
    ],
    zh: ['有定时器或 cron 任务会续期证书', '届时它可能重启控制平面。Barque 不会改动它。'],
  },
} satisfies Record<string, Record<Language, readonly [what: string, remedy: string]>>;

/** What a finding means for the cluster, by the question that it answers. */
const consequences = {
  works: { en: 'A part of the cluster fails now.', zh: '集群的一部分目前无法工作。' },
  redundancy: { en: 'The loss of one host may stop the cluster.', zh: '一台主机故障就可能使集群停止工作。' },
  reboot: { en: 'The host may not come back after a reboot.', zh: '主机重启后可能无法恢复。' },
  upkeep: { en: 'Nothing fails yet because of this.', zh: '目前尚未因此出现故障。' },
  unknown: { en: 'Whether this part works is unknown.', zh: '无法确定这一部分是否正常。' },
};

type Params = { finding: keyof typeof findingTexts; bearing: keyof typeof consequences; details: string[] };

const describe = (language: Language, separator: string) => (p: Params) => {
  const [what, remedy] = findingTexts[p.finding][language];
  return { what, found: p.details.join(separator), expected: consequences[p.bearing][language], remedies: [remedy] };
};

/** The findings that only an adopted cluster can have. The assessment's code is `finding`, or `other` if it has no such code. */
export const adoptFindings = {
  'adopt.finding': kind<Params>({ retry: false, isNotice: true, en: describe('en', ', '), zh: describe('zh', '、') }),
};

export const adoptFindingSamples: SamplesOf<typeof adoptFindings> = {
  'adopt.finding': [{ finding: 'unit-disabled', bearing: 'unknown', details: ['keepalived'] }],
};
