import { list } from '../../problems/define.ts';
import { type ReleasedState, releasedStates } from '../../model/released-states.ts';

// Journals store the keys in this file, except those of the cluster states; the English label gives the meaning of each.

/** Why a node is unavailable. */
const unavailabilityLabels = {
  en: {
    unreached: 'unreachable',
    emptied: 'has none of the cluster’s files',
    'no-node': 'has no Node object with its address',
    'not-ready': 'not Ready',
    'api-silent': 'API server unresponsive',
    'etcd-away': 'etcd member unavailable',
  },
  zh: {
    unreached: '无法连接',
    emptied: '主机上没有本集群的任何痕迹',
    'no-node': '没有与其 IP 对应的 Node 对象',
    'not-ready': '未就绪',
    'api-silent': 'API server 无应答',
    'etcd-away': 'etcd 成员不可用',
  },
} satisfies Readonly<Record<'en' | 'zh', Readonly<Record<string, string>>>>;

/** The labels of cluster states; `deriveDisplayState` (shared/cluster) decides which one applies. */
export const clusterStateLabels: Readonly<Record<'en' | 'zh', Readonly<Record<string, string>>>> = {
  en: {
    absent: 'no cluster yet',
    'partly-deployed': 'deployment incomplete',
    'init-started': 'deployment incomplete',
    running: 'healthy',
    unhealthy: 'unhealthy',
    'etcd-full': 'etcd is full (NOSPACE)',
    'shut-down': 'shut down',
    'upgrade-paused': 'upgrade paused',
    'replacement-unfinished': 'node replacement incomplete',
    deleted: 'deleted',
    degraded: 'degraded',
    'locked-out': 'the credentials stored on the masters are rejected or expired',
    unresponsive: 'unavailable',
    split: 'the masters belong to different clusters',
    foreign: 'hosts belong to another cluster',
  },
  zh: {
    absent: '尚无集群',
    'partly-deployed': '已开始，未完成',
    'init-started': '已开始，未完成',
    running: '正常',
    unhealthy: '异常',
    'etcd-full': 'etcd 已写满（NOSPACE）',
    'shut-down': '已停机',
    'upgrade-paused': '升级已暂停',
    'replacement-unfinished': '替换未完成',
    deleted: '已卸载',
    degraded: '部分异常',
    'locked-out': 'master 上的凭据被拒绝或已过期',
    unresponsive: '不可用',
    split: '各 master 不属于同一个集群',
    foreign: '主机属于另一个集群',
  },
};

/** Formats a cluster state that is the parameter of a problem. */
export function formatReleasedState(state: ReleasedState, language: 'en' | 'zh'): string {
  const [kind = state] = Object.entries(releasedStates).find(([, released]) => released === state) ?? [];
  return clusterStateLabels[language][kind] ?? state;
}

/** Operation labels for problems stored by earlier releases, which do not include their operation's title. */
export const legacyOperationLabels: Readonly<Record<'en' | 'zh', Readonly<Record<string, string>>>> = {
  en: {
    leave: 'remove nodes',
    reset: 'reset hosts',
    'back-up': 'back up',
    restore: 'restore from a backup',
    'shut-down': 'shut down',
    start: 'start again',
    defrag: 'defragment etcd',
  },
  zh: {
    leave: '移除节点',
    reset: '重置主机',
    'back-up': '备份',
    restore: '从备份恢复',
    'shut-down': '停机',
    start: '重新启动',
    defrag: '整理 etcd 碎片',
  },
};

/** Formats a node and the reason why it is unavailable, given as `m1 unreached`. */
export function formatUnavailableNode(nodeAndReason: string, language: 'en' | 'zh'): string {
  const [host = '', reason = ''] = nodeAndReason.split(' ');
  const labels: Readonly<Record<string, string>> = unavailabilityLabels[language];
  return `${host} ${labels[reason] ?? reason}`;
}

/** Formats several unavailable nodes as a list. */
export const formatUnavailableNodes = (nodesAndReasons: readonly string[], language: 'en' | 'zh'): string =>
  list(
    nodesAndReasons.map((entry) => formatUnavailableNode(entry, language)),
    language === 'en' ? ', ' : '、',
  );

/** Formats how many more masters may fail. */
export const formatFailureTolerance = (masters: number, language: 'en' | 'zh'): string =>
  masters === 0
    ? { en: 'The cluster cannot tolerate another master failure.', zh: '不能再有 master 故障，否则集群可能停止工作。' }[language]
    : {
        en: `The cluster can tolerate the loss of ${masters} master${masters === 1 ? '' : 's'}.`,
        zh: `集群可承受 ${masters} 台 master 故障。`,
      }[language];

const componentLabels: Readonly<Record<'en' | 'zh', Readonly<Record<string, string>>>> = {
  en: {
    quorum: 'etcd quorum',
    endpoint: 'API endpoint',
    'api-server': 'API server',
    scheduler: 'scheduler',
    'controller-manager': 'controller manager',
    dns: 'DNS',
  },
  zh: {
    quorum: 'etcd 多数派',
    endpoint: 'API 地址',
    'api-server': 'API server',
    scheduler: '调度器',
    'controller-manager': '控制器管理器',
    dns: 'DNS',
  },
};

/** Formats the components that the cluster would lose with a master. */
export const formatMissingComponents = (components: readonly string[], language: 'en' | 'zh'): string =>
  list(
    components.map((component) => componentLabels[language][component] ?? component),
    language === 'en' ? ', no ' : '、',
  );
