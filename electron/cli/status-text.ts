import { applicationLines } from './application-text.ts';
import {
  alarmsOf,
  latestBackupTime,
  type ClusterStatus,
  endpointHostStatuses,
  type HostStatus,
  deriveDisplayState,
  type MemberStatus,
  findUpstreamSupport,
  toleratedFailures,
} from '../../shared/cluster/status.ts';
import { formatHealthAnswers, formatFindings } from './health-text.ts';
import { clusterStateLabels, formatFailureTolerance } from '../../shared/cluster/problems/labels.ts';
import { formatVerdict } from '../../shared/health/problems/labels.ts';
import type { Language } from '../../shared/model/language.ts';
import { formatBinarySize, formatSize } from '../../shared/model/text/size.ts';
import { formatTable, padTo } from './columns.ts';
import { shortenEtcdLog } from './etcd-log.ts';
import { formatTime } from './local-time.ts';
import { endpointHostTypeOfHost } from '../../shared/spec/endpoint-hosts.ts';

export const detailsHint = {
  en: 'For the tables of hosts and components, add --details.',
  zh: '加上 --details 可查看主机和各组件的表格。',
};

const messages = {
  en: {
    verdict: (name: string, verdict: string, time: string) => `${name}: ${verdict} (checked at ${time})`,
    hosts: 'hosts',
    columns: {
      hosts: ['NAME', 'ADDRESS', 'SSH', 'MEMBERSHIP', 'DISK'],
      nodes: ['NAME', 'STATUS', 'VERSION', 'NOTES'],
      etcd: ['HOST', 'STATUS', 'VERSION', 'ROLE'],
      databases: ['HOST', 'SIZE', 'LIVE DATA'],
      apiServers: ['HOST', 'STATUS'],
      vip: ['ADDRESS', 'HELD BY'],
      disks: ['HOST', 'SPACE'],
      expires: ['EXPIRES', 'CERTIFICATE', 'HOST'],
    },
    reachable: 'reachable',
    unreachable: 'UNREACHABLE',
    // the keys of `hostMembership`, `etcdMemberStates` and `apiServerStates` are the states in `barque status --json`
    hostMembership: { here: 'in this cluster', elsewhere: 'IN ANOTHER CLUSTER', nowhere: 'in no cluster', unknown: '' },
    nodes: 'Kubernetes nodes',
    noApiServer: 'no API server is responding',
    ready: 'Ready',
    notReady: 'NOT READY',
    cordoned: 'cordoned',
    notRegistered: 'NOT REGISTERED',
    registeredAs: (name: string) => `named ${name} in Kubernetes`,
    notInSpec: 'not in the spec',
    separator: '; ',
    diskFree: (percent: number) => `disk ${percent} % free`,
    etcd: 'etcd',
    etcdMemberStates: {
      healthy: 'healthy',
      unhealthy: 'NOT HEALTHY',
      joining: 'JOINING: LEARNER',
      unstarted: 'JOINING, NOT STARTED YET',
      silent: 'NOT RESPONDING',
      unknown: 'unknown: host unreachable',
    },
    leader: 'leader',
    alarm: (alarms: string) => `ALARM ${alarms}`,
    databases: 'etcd databases',
    ofQuota: (size: string, quota: string, percent: number) => `${size} of ${quota} (${percent} %)`,
    noQuota: (size: string) => `${size}, quota unknown`,
    inUse: (size: string) => `${size} in use`,
    apiServers: 'API servers',
    apiServerStates: {
      answers: 'healthy',
      refuses: 'REJECTS THE CREDENTIALS',
      silent: 'NOT RESPONDING',
      unknown: 'unknown: host unreachable',
    },
    vip: 'VIP',
    noHolder: 'no host',
    backup: 'latest backup',
    scheduled: 'scheduled backups',
    noneYet: 'none yet',
    overdue: 'OVERDUE',
    notQueried: 'UNKNOWN: could not be queried',
    ago: (hours: number) => (hours < 1 ? 'less than an hour ago' : `${hours} h ago`),
    disks: 'etcd disks',
    free: (free: string, size: string) => `${free} of ${size} free`,
    quorum: 'redundancy',
    support: 'upstream support',
    until: (day: string) => `until ${day}`,
    ended: (day: string) => `ENDED on ${day}`,
    expires: 'next certificate to expire',
  },
  zh: {
    verdict: (name: string, verdict: string, time: string) => `${name}：${verdict}（检查时间 ${time}）`,
    hosts: '主机',
    columns: {
      hosts: ['名称', '地址', 'SSH', '归属', '磁盘'],
      nodes: ['名称', '状态', '版本', '备注'],
      etcd: ['主机', '状态', '版本', '角色'],
      databases: ['主机', '大小', '有效数据'],
      apiServers: ['主机', '状态'],
      vip: ['地址', '持有者'],
      disks: ['主机', '空间'],
      expires: ['到期日', '证书', '主机'],
    },
    reachable: '可达',
    unreachable: '不可达',
    hostMembership: { here: '属于本集群', elsewhere: '属于另一个集群', nowhere: '不属于任何集群', unknown: '' },
    nodes: 'Kubernetes 节点',
    noApiServer: '没有 API server 应答',
    ready: 'Ready',
    notReady: '未就绪',
    cordoned: '已停止调度',
    notRegistered: '未注册',
    registeredAs: (name: string) => `在 Kubernetes 中名为 ${name}`,
    notInSpec: '不在配置中',
    separator: '；',
    diskFree: (percent: number) => `磁盘可用 ${percent}%`,
    etcd: 'etcd',
    etcdMemberStates: {
      healthy: '健康',
      unhealthy: '异常',
      joining: '正在加入，尚无投票权',
      unstarted: '正在加入，尚未启动',
      silent: '无应答',
      unknown: '未知：主机不可达',
    },
    leader: 'leader',
    alarm: (alarms: string) => `告警 ${alarms}`,
    databases: 'etcd 数据库',
    ofQuota: (size: string, quota: string, percent: number) => `${size} / ${quota}（${percent}%）`,
    noQuota: (size: string) => `${size}，配额未知`,
    inUse: (size: string) => `实际使用 ${size}`,
    apiServers: 'API server',
    apiServerStates: { answers: '正常', refuses: '拒绝凭据', silent: '无应答', unknown: '未知：主机不可达' },
    vip: '虚拟 IP',
    noHolder: '无',
    backup: '最近一次备份',
    scheduled: '定时备份',
    noneYet: '尚无',
    overdue: '已逾期',
    notQueried: '未知：未能查询',
    ago: (hours: number) => (hours < 1 ? '不到 1 小时前' : `${hours} 小时前`),
    disks: 'etcd 所在磁盘',
    free: (free: string, size: string) => `可用 ${free}，共 ${size}`,
    quorum: '容错',
    support: '上游支持',
    until: (day: string) => `至 ${day}`,
    ended: (day: string) => `已于 ${day} 结束`,
    expires: '最早到期的证书',
  },
};

const row = (...cells: string[]): string =>
  `  ${cells
    .map((cell) => padTo(cell, 26))
    .join(' ')
    .trimEnd()}`;

/** Formats the verdict on a cluster and its findings, and with `details` its tables. Faults are in capitals. */
export function formatStatus(name: string, status: ClusterStatus, language: Language, { details = false } = {}): string {
  const { at, state, health } = status;
  const msg = messages[language];
  const stateKey = deriveDisplayState(status);
  // any other state says more than the verdict, such as that the cluster was shut down
  const isRunning = ['running', 'unhealthy', 'degraded'].includes(stateKey);
  const verdict = health && isRunning ? formatVerdict(health, language) : clusterStateLabels[language][stateKey];
  // `said`: the output of the hosts that explains an abnormal state
  const hostOutput = 'said' in state ? state.said : [];
  const support = findUpstreamSupport(status);
  const paragraphs = [
    [
      msg.verdict(name, verdict ?? stateKey, formatTime(at)),
      ...hostOutput.map((line) => `    ${shortenEtcdLog(line)}`),
      ...(health ? formatHealthAnswers(health, language) : []),
    ],
    status.applications?.length ? [applicationLines(status.applications, language).trimEnd()] : [],
    health ? formatFindings(health, language) : [],
    // no finding reports this
    support && (details || support.hasEnded)
      ? [msg.support, row(support.version, (support.hasEnded ? msg.ended : msg.until)(support.until))]
      : [],
    details ? formatDetails(status, language) : [detailsHint[language]],
  ];
  return paragraphs.flatMap((lines) => (lines.length === 0 ? [] : [`${lines.join('\n')}\n`])).join('\n');
}

/** A row for each node of the spec, under its name there: its Node object has the host's name. Then the other Node objects. */
function listNodeRows(hosts: readonly HostStatus[], nodes: NonNullable<ClusterStatus['nodes']>, language: Language): string[][] {
  const msg = messages[language];
  const describe = ({ ready, version, cordoned }: (typeof nodes)[number], ...notes: string[]) => [
    ready ? msg.ready : msg.notReady,
    version,
    [...(cordoned ? [msg.cordoned] : []), ...notes].join(msg.separator),
  ];
  const objects = new Map(nodes.map((node) => [node.name, node]));
  const hostnames = new Set(hosts.map(({ name, hostname = name }) => hostname));
  return [
    ...hosts.map(({ name, hostname = name }) => {
      const node = objects.get(hostname);
      return [name, ...(node ? describe(node, ...(hostname === name ? [] : [msg.registeredAs(hostname)])) : [msg.notRegistered])];
    }),
    ...nodes.filter(({ name }) => !hostnames.has(name)).map((node) => [node.name, ...describe(node, msg.notInSpec)]),
  ];
}

function formatDetails(status: ClusterStatus, language: Language): string[] {
  const { at, hosts, nodes, etcd, apiServers, vip, scheduled: scheduledBackups, etcdDisks, expires: nextExpiry } = status;
  const lastBackupAt = latestBackupTime(status);
  const msg = messages[language];
  const toleratedFailureCount = toleratedFailures(status);
  const table = (columns: keyof typeof msg.columns, rows: readonly (readonly string[])[]) =>
    formatTable([msg.columns[columns], ...rows])
      .trimEnd()
      .split('\n')
      .map((line) => `  ${line}`);
  const backupTimeCells = (time: number) => [formatTime(time), msg.ago(Math.floor((at - time) / 3_600_000))];
  const scheduledRows = ({ latest, overdue, unknown: unreadableMasters = [] }: NonNullable<ClusterStatus['scheduled']>) => [
    ...(latest === undefined && unreadableMasters.length > 0
      ? []
      : [row(...(latest ? [...backupTimeCells(latest.at), latest.host] : [msg.noneYet]), overdue ? msg.overdue : '')]),
    ...unreadableMasters.map((host) => row(host, msg.notQueried)),
  ];
  const formatMemberState = (member: MemberStatus) =>
    alarmsOf(member).length > 0 ? msg.alarm(alarmsOf(member).join(', ')) : msg.etcdMemberStates[member.state];
  const databases = etcd.flatMap((member) => {
    if (!('version' in member)) return [];
    const { host, dbSize, dbSizeInUse, quota } = member;
    const size = formatBinarySize(dbSize);
    const usage =
      quota === undefined ? msg.noQuota(size) : msg.ofQuota(size, formatBinarySize(quota), Math.floor((100 * dbSize) / quota));
    return [[host, usage, dbSizeInUse === undefined ? '' : msg.inUse(formatBinarySize(dbSizeInUse))]];
  });
  const disks = etcdDisks.map(({ host, free, size }) => [host, msg.free(formatSize(free), formatSize(size))]);
  const formatDisk = ({ usage }: HostStatus): string =>
    usage?.disk ? msg.diskFree(Math.floor((100 * usage.disk.free) / usage.disk.size)) : '';
  return [
    msg.hosts,
    ...table(
      'hosts',
      hosts.map((h) => [
        h.name,
        h.address,
        h.reached ? msg.reachable : msg.unreachable,
        msg.hostMembership[h.belongs],
        formatDisk(h),
      ]),
    ),
    msg.nodes,
    ...(nodes ? table('nodes', listNodeRows(hosts, nodes, language)) : [row(msg.noApiServer)]),
    msg.etcd,
    ...table(
      'etcd',
      etcd.map((member) => [member.host, formatMemberState(member), ...memberDetails(member, msg.leader)]),
    ),
    ...(databases.length === 0 ? [] : [msg.databases, ...table('databases', databases)]),
    msg.apiServers,
    ...table(
      'apiServers',
      apiServers.map((api) => [api.host, msg.apiServerStates[api.state]]),
    ),
    ...(vip === undefined ? [] : [msg.vip, ...table('vip', [[vip.address, vip.holders.join(', ') || msg.noHolder]])]),
    // endpoint hosts are dedicated load balancers, which are not nodes
    ...endpointHostStatuses(status).flatMap((one, index) => {
      const { plural, status: describeHost } = endpointHostTypeOfHost(one.host).labels;
      return [...(index === 0 ? [plural[language]] : []), row(one.host, describeHost(one)[language])];
    }),
    ...(lastBackupAt === undefined ? [] : [msg.backup, row(...backupTimeCells(lastBackupAt))]),
    ...(scheduledBackups === undefined ? [] : [msg.scheduled, ...scheduledRows(scheduledBackups)]),
    ...(toleratedFailureCount === undefined ? [] : [msg.quorum, row(formatFailureTolerance(toleratedFailureCount, language))]),
    ...(disks.length === 0 ? [] : [msg.disks, ...table('disks', disks)]),
    ...(nextExpiry === undefined
      ? []
      : [
          msg.expires,
          ...table('expires', [[formatTime(Date.parse(nextExpiry.until)), nextExpiry.certificate, nextExpiry.host ?? '']]),
        ]),
  ];
}

/** The version of an etcd member that answered, and a label if it is the leader (`leads`). */
const memberDetails = (member: MemberStatus, leaderLabel: string): string[] =>
  'version' in member ? [member.version, member.leads ? leaderLabel : ''] : [];
