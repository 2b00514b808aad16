import type { VersionBlocker } from '../../catalog/newest.ts';
import type { Severity } from '../../preflight/check.ts';
import type { Language } from '../../model/language.ts';
import type { PotentialConflict } from './host.ts';

interface SurveyMessages {
  readonly title: (site: string) => string;
  readonly summary: string;
  readonly item: string;
  readonly value: string;
  readonly site: string;
  readonly checkedAt: string;
  readonly hosts: string;
  readonly hostsChecked: (checked: number, total: number) => string;
  readonly kubernetes: string;
  readonly noVersion: string;
  readonly whyNot: (minor: string) => string;
  /** Describes the host requirement that rules out a newer Kubernetes version. */
  readonly describeBlocker: (blocker: VersionBlocker) => string;
  readonly hostChangesLabel: string;
  readonly noHostChanges: string;
  readonly columns: readonly string[];
  readonly disk: (path: string, type: string, freeGb: number, sizeGb: number) => string;
  readonly describeConflict: (conflict: PotentialConflict) => string;
  readonly notChecked: string;
  readonly findings: string;
  readonly severity: string;
  readonly severities: Readonly<Record<Severity, string>>;
  readonly host: string;
  readonly allHosts: string;
  readonly what: string;
  readonly found: string;
  readonly expected: string;
  readonly remedies: string;
  readonly none: string;
}

const gigabytes = (bytes: number): string => `${(bytes / 1e9).toFixed(1)} GB`;

/** The texts of the report of a survey (a read-only probe of the hosts before a bundle is built). The UI shares some of them. */
export const surveyMessages: Readonly<Record<Language, SurveyMessages>> = {
  en: {
    title: (site) => `Site survey: ${site}`,
    summary: 'Summary',
    item: 'Item',
    value: 'Value',
    site: 'Site',
    checkedAt: 'Checked at (UTC)',
    hosts: 'Hosts',
    hostsChecked: (checked, total) => `${checked} of ${total} were checked`,
    kubernetes: 'Newest Kubernetes version that all hosts support',
    noVersion: 'none of the known versions',
    whyNot: (minor) => `Why ${minor} is not supported`,
    describeBlocker: ({ host, requirement: property, found, needs }) =>
      property === 'kernel'
        ? `${host} has kernel ${found}, but needs ${needs} or newer`
        : `${host} has cgroup ${found}; switch to ${needs}, or set merge.kubeadm.kubelet.failCgroupV1: false`,
    hostChangesLabel: 'Changes made to the hosts',
    noHostChanges: 'none',
    columns: [
      ...[
        'Name',
        'Address',
        'Role',
        'Host name',
        'Operating system',
        'Architecture',
        'Kernel',
        'cgroup',
        'CPUs',
        'Memory (GB)',
        'Disks',
      ],
      ...['NICs', 'Clock offset (s)', 'SELinux', 'Other software'],
    ],
    disk: (path, type, free, size) => `${path} (${type}): ${free} of ${size} GB free`,
    describeConflict: (conflict) => {
      switch (conflict.what) {
        case 'firewall':
          return `firewall: ${conflict.name}`;
        case 'runtime':
          return `${conflict.name} is running`;
        case 'selinux':
          return `SELinux ${conflict.mode}`;
        case 'swap':
          return `swap: ${gigabytes(conflict.bytes)}`;
        case 'cluster':
          return 'node of another cluster';
        case 'leftovers':
          return `leftovers from another cluster: ${conflict.paths.join(', ')}`;
      }
    },
    notChecked: 'not checked',
    findings: 'Findings',
    severity: 'Severity',
    severities: { blocker: 'blocker', warning: 'warning' },
    host: 'Host',
    allHosts: 'all hosts',
    what: 'Problem',
    found: 'Found',
    expected: 'Expected',
    remedies: 'What to do',
    none: 'None.',
  },
  zh: {
    title: (site) => `${site} 勘察报告`,
    summary: '摘要',
    item: '项目',
    value: '值',
    site: '现场',
    checkedAt: '勘察时间（UTC）',
    hosts: '主机',
    hostsChecked: (checked, total) => `共 ${total} 台，已勘察 ${checked} 台`,
    kubernetes: '所有主机都能运行的最新 Kubernetes 版本',
    noVersion: '没有已知的版本',
    whyNot: (minor) => `不能使用 ${minor} 的原因`,
    describeBlocker: ({ host, requirement: property, found, needs }) =>
      property === 'kernel'
        ? `${host} 的内核为 ${found}，要求 ${needs} 或更新`
        : `${host} 使用 cgroup ${found}，要求 ${needs}，或设置 merge.kubeadm.kubelet.failCgroupV1: false`,
    hostChangesLabel: '对主机的更改',
    noHostChanges: '无',
    columns: [
      ...['名称', '地址', '角色', '主机名', '操作系统', '架构', '内核', 'cgroup', 'CPU 核数', '内存（GB）', '磁盘'],
      ...['网卡', '时钟偏差（秒）', 'SELinux', '主机上已有'],
    ],
    disk: (path, type, free, size) => `${path}（${type}）：可用 ${free} / ${size} GB`,
    describeConflict: (conflict) => {
      switch (conflict.what) {
        case 'firewall':
          return `防火墙：${conflict.name}`;
        case 'runtime':
          return `${conflict.name} 正在运行`;
        case 'selinux':
          return `SELinux ${conflict.mode}`;
        case 'swap':
          return `swap：${gigabytes(conflict.bytes)}`;
        case 'cluster':
          return '属于另一个集群的节点';
        case 'leftovers':
          return `另一个集群的残留：${conflict.paths.join('、')}`;
      }
    },
    notChecked: '尚未勘察',
    findings: '检查结果',
    severity: '级别',
    severities: { blocker: '阻断', warning: '警告' },
    host: '主机',
    allHosts: '全部主机',
    what: '问题',
    found: '实际',
    expected: '期望',
    remedies: '处理方法',
    none: '无。',
  },
};
