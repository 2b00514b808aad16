import type { Language } from '../model/language.ts';
import type { PerFrontEnd } from '../model/front-end-message.ts';
import type { RunState, StepStatus } from '../operations/run/state.ts';

interface ReportMessages {
  readonly title: (cluster: string) => string;
  readonly cluster: string;
  readonly item: string;
  readonly value: string;
  readonly kubernetes: string;
  readonly endpoint: string;
  readonly topology: (topology: string, etcdHosts: readonly string[]) => string;
  readonly pods: string;
  readonly services: string;
  readonly domain: string;
  readonly nodes: string;
  readonly node: string;
  readonly versions: string;
  readonly part: string;
  readonly version: string;
  readonly certificates: string;
  readonly certificatesNote: PerFrontEnd;
  readonly certificate: string;
  readonly subject: string;
  readonly issuer: string;
  readonly from: string;
  readonly until: string;
  readonly runs: string;
  readonly run: (startTime: string, duration: string, outcome: string, executed: number, steps: number) => string;
  readonly outcome: Readonly<Record<RunState['status'], string>>;
  readonly hostExcluded: (reason: string) => string;
  readonly journalDamaged: string;
  readonly earlierRuns: string;
  readonly runId: string;
  readonly operation: string;
  readonly phase: string;
  readonly step: string;
  readonly result: string;
  readonly duration: string;
  readonly status: Readonly<Record<StepStatus, string>>;
  /** For a passed test. */
  readonly passed: string;
  /** For a skipped test. */
  readonly notTested: string;
  readonly skipped: string;
  readonly skippedNote: PerFrontEnd;
  readonly skipConsequence: string;
  readonly noOpenIssues: string;
  readonly skippedBy: string;
  readonly when: string;
  readonly reason: string;
  readonly hardeningScanHeading: string;
  readonly scanned: (at: string, benchmark: string, recommended: number, all: number) => string;
  readonly setting: string;
  readonly recommended: string;
  readonly erasure: string;
  readonly erased: (at: string, by: string) => string;
}

/** The texts of the cluster's deployment report in both languages. */
export const reportMessages: Readonly<Record<Language, ReportMessages>> = {
  en: {
    title: (cluster) => `Cluster report: ${cluster}`,
    cluster: 'Cluster',
    item: 'Item',
    value: 'Value',
    kubernetes: 'Kubernetes version',
    endpoint: 'API endpoint',
    topology: (topology, hosts) => (topology === 'external' ? `external, on ${hosts.join(', ') || 'the masters'}` : 'stacked'),
    pods: 'Pod CIDR',
    services: 'Service CIDR',
    domain: 'DNS domain',
    nodes: 'Nodes',
    node: 'Node',
    versions: 'Component versions in the latest bundle',
    part: 'Component',
    version: 'Version',
    certificates: 'Certificates',
    certificatesNote: {
      cli: 'The certificates in this workspace, sorted by expiry. To list the certificates on the nodes, run `barque certs list`. To renew: `barque certs renew`.',
      ui: 'The certificates in this workspace, sorted by expiry. Use the “Certificates” page to list and renew those on the nodes.',
    },
    certificate: 'Certificate',
    subject: 'Subject',
    issuer: 'Issuer',
    from: 'Valid from',
    until: 'Valid until',
    runs: 'Runs',
    run: (startTime, duration, outcome, executed, steps) =>
      `Started ${startTime}, took ${duration}: ${outcome}. ${executed} of ${steps} steps made changes.`,
    outcome: {
      'not-started': 'not started',
      running: 'not finished',
      success: 'success',
      failed: 'failed',
      cancelled: 'cancelled',
    },
    hostExcluded: (reason) => `Excluded: ${reason}`,
    journalDamaged: 'The journal of this run is corrupt, so its result is unknown.',
    earlierRuns: 'The steps of these earlier runs are in their journals.',
    runId: 'Run',
    operation: 'Operation',
    phase: 'Phase',
    step: 'Step',
    result: 'Result',
    duration: 'Duration',
    status: {
      waiting: 'not started',
      running: 'not finished',
      satisfied: 'no change needed',
      changed: 'changed',
      skipped: 'skipped',
      failed: 'failed',
      cancelled: 'cancelled',
    },
    passed: 'passed',
    notTested: 'skipped: not tested',
    skipped: 'Skipped steps',
    skippedNote: {
      cli: 'The deployment completed without these steps. To run them now: `barque apply`.',
      ui: 'The deployment completed without these steps. To run them now, deploy again from the “Review changes” page.',
    },
    skipConsequence: 'Impact',
    noOpenIssues: 'None.',
    skippedBy: 'Skipped by',
    when: 'When',
    hardeningScanHeading: 'Hardening',
    scanned: (at, benchmark, recommended, all) =>
      `On ${at} the nodes were checked against the ${benchmark}. ${recommended} of ${all} settings followed the recommendation. The following settings did not:`,
    setting: 'Setting',
    recommended: 'Recommended',
    reason: 'Reason',
    erasure: 'Erased keys',
    erased: (at, by) => `After the hand-over, ${by} erased the following from this machine at ${at}:`,
  },
  zh: {
    title: (cluster) => `${cluster} 集群部署报告`,
    cluster: '集群',
    item: '项目',
    value: '值',
    kubernetes: 'Kubernetes 版本',
    endpoint: 'API 地址',
    topology: (topology, hosts) =>
      topology === 'external'
        ? `外部 etcd，位于${hosts.length === 0 ? '各 master' : ` ${hosts.join('、')}`}`
        : '堆叠（stacked）etcd',
    pods: 'Pod 网段',
    services: 'Service 网段',
    domain: 'DNS 域',
    nodes: '节点',
    node: '节点',
    versions: '最近所用离线包中的版本',
    part: '组件',
    version: '版本',
    certificates: '证书',
    certificatesNote: {
      cli: '本工作区保存的证书，最早到期的排在最前。查看节点上当前的证书：`barque certs list`。续期：`barque certs renew`。',
      ui: '本工作区保存的证书，最早到期的排在最前。可在“证书”页面查看节点上当前的证书并续期。',
    },
    certificate: '证书',
    subject: '主体',
    issuer: '颁发者',
    from: '生效日期',
    until: '到期日期',
    runs: '运行记录',
    run: (startTime, duration, outcome, executed, steps) =>
      `开始于 ${startTime}，用时 ${duration}，结果：${outcome}。共 ${steps} 个步骤，其中 ${executed} 个执行了操作。`,
    outcome: { 'not-started': '未开始', running: '未结束', success: '成功', failed: '失败', cancelled: '已取消' },
    hostExcluded: (reason) => `未参与：${reason}`,
    journalDamaged: '此次执行的日志已损坏，无法得知其结果。',
    earlierRuns: '以下较早运行的步骤见各自的运行日志。',
    runId: '运行编号',
    operation: '操作',
    phase: '阶段',
    step: '步骤',
    result: '结果',
    duration: '用时',
    status: {
      waiting: '未开始',
      running: '未结束',
      satisfied: '无需更改',
      changed: '已更改',
      skipped: '已跳过',
      failed: '失败',
      cancelled: '已取消',
    },
    passed: '已通过',
    notTested: '已跳过：未验证',
    skipped: '跳过的步骤',
    skippedNote: {
      cli: '建成集群的那次执行跳过了以下步骤。如需补做：`barque apply`。',
      ui: '建成集群的那次执行跳过了以下步骤。如需补做，请在“预览变更”页面再次部署。',
    },
    skipConsequence: '影响',
    noOpenIssues: '无。',
    skippedBy: '跳过人',
    when: '时间',
    hardeningScanHeading: '安全加固',
    scanned: (at, benchmark, recommended, all) =>
      `${at} 将节点与 ${benchmark} 进行了比对，${all} 项设置中有 ${recommended} 项符合建议。以下各项不同：`,
    setting: '设置',
    recommended: '建议值',
    reason: '理由',
    erasure: '擦除记录',
    erased: (at, by) => `交付之后，${by} 于 ${at} 从本机擦除了以下内容：`,
  },
};
