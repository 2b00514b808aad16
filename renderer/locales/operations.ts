import { timeOf } from '../../shared/operations/back-up/backup.ts';
import type { OperationId, OrderOf } from '../../shared/operations/orders.ts';
import type { Language } from '../../shared/model/language.ts';
import { dictionary } from './dictionary.ts';
import { clock, day } from './format.ts';

/** How an operation is offered, named, and what it does in a sentence. */
export interface OperationWords<Order> {
  readonly offer: string;
  readonly title: (order: Order) => string;
  readonly lead: (order: Order) => string;
}
type OfAll = { readonly [K in OperationId]: OperationWords<OrderOf<K>> };

const timeIn = (backup: string, language: Language): string =>
  `${day(timeOf(backup), language)} ${clock(timeOf(backup), language)}`;

const en: OfAll = {
  leave: {
    offer: 'Remove…',
    title: ({ nodes, gone }) =>
      gone === 'replaced' ? `Replace the host of ${nodes.join(', ')}` : `Remove ${nodes.join(', ')} from the cluster`,
    lead: ({ gone }) =>
      gone === 'replaced'
        ? 'First the lost node is removed from the cluster. Then deploy again: the new host joins with the settings of its row. If it has another address, change it there first.'
        : gone === true
          ? 'Its host is taken for lost: what ran on it is given up, the node is removed from the cluster, and nothing is cleaned on the host.'
          : 'Its pods move to other nodes first, then the node is removed and its host cleaned.',
  },
  reset: {
    offer: 'Delete this cluster…',
    title: ({ nodes = [] }) => (nodes.length === 0 ? 'Delete this cluster' : `Clean ${nodes.join(', ')}`),
    lead: ({ nodes }) =>
      nodes
        ? 'Everything that Barque changed on the host is undone, and the cluster’s data on it is deleted. Then it can join as a new node.'
        : 'All data of the cluster is deleted, and everything that Barque changed on the hosts is undone. A backup is made first.',
  },
  'back-up': {
    offer: 'Back up…',
    title: () => 'Back up the cluster',
    lead: () => 'Saves a snapshot of etcd on this machine, encrypted. The cluster keeps running.',
  },
  restore: {
    offer: 'Restore…',
    title: ({ backup }) => `Restore the backup of ${timeIn(backup, 'en')}`,
    lead: () => 'Replaces everything in Kubernetes with its state at that time.',
  },
  'shut-down': {
    offer: 'Shut down…',
    title: () => 'Shut down the cluster',
    lead: () =>
      'Stops all pods, then the control plane, then etcd. A backup is made first. Nothing moves to other nodes, and everything starts again with the hosts.',
  },
  start: {
    offer: 'Start…',
    title: () => 'Start the cluster',
    lead: () => 'Switch the hosts on first. Their services are started, and the whole cluster is tested.',
  },
  defrag: {
    offer: 'Defragment…',
    title: () => 'Defragment etcd',
    lead: () =>
      'Discards earlier revisions and gives their space back, one member after the other. Then the alarm NOSPACE is disarmed, and the cluster is tested. No object is deleted.',
  },
};
const zh: OfAll = {
  leave: {
    offer: '移除…',
    title: ({ nodes, gone }) => (gone === 'replaced' ? `替换 ${nodes.join('、')} 的主机` : `将 ${nodes.join('、')} 移出集群`),
    lead: ({ gone }) =>
      gone === 'replaced'
        ? '先将失效的节点移出集群，然后重新部署：新主机按该行的设置加入。如果地址不同，请先在“节点”页面修改该行的地址。'
        : gone === true
          ? '该主机视为已失效：放弃其上运行的内容，从集群中移除该节点，不清理主机。'
          : '先将其上的 Pod 迁移到其他节点，然后清理主机，并从集群中移除该节点。',
  },
  reset: {
    offer: '拆除此集群…',
    title: ({ nodes = [] }) => (nodes.length === 0 ? '拆除此集群' : `清理 ${nodes.join('、')}`),
    lead: ({ nodes }) =>
      nodes
        ? '将删除该主机上的集群数据，并把它恢复到部署之前的状态。之后它可以作为新节点加入。'
        : '将删除集群的全部数据，并把主机恢复到部署之前的状态。会先进行备份。',
  },
  'back-up': {
    offer: '备份…',
    title: () => '备份集群',
    lead: () => '生成 etcd 快照并加密保存在本机。期间集群照常运行。',
  },
  restore: {
    offer: '恢复…',
    title: ({ backup }) => `恢复 ${timeIn(backup, 'zh')} 的备份`,
    lead: () => 'Kubernetes 中的全部内容将回到当时的状态。',
  },
  'shut-down': {
    offer: '停机…',
    title: () => '集群停机',
    lead: () => '依次停止所有 Pod、控制平面和 etcd。会先进行备份。Pod 不会迁移到其他节点，主机开机后全部自动恢复。',
  },
  start: {
    offer: '启动…',
    title: () => '启动集群',
    lead: () => '请先为主机开机。随后将启动各主机上的服务，并验证整个集群。',
  },
  defrag: {
    offer: '整理碎片…',
    title: () => '整理 etcd 碎片',
    lead: () => '丢弃历史版本，并逐个成员回收其占用的空间。随后解除 NOSPACE 告警并验证集群。不会删除任何对象。',
  },
};

/** What is said of the operation of an order. */
export const wordsFor = <K extends OperationId>(of: OfAll, order: OrderOf<K>): OperationWords<OrderOf<K>> => of[order.operation];

export const operationWords = dictionary({
  en: {
    of: en,
    doing: {
      reach: 'Connecting to the hosts',
      survey: 'Checking the cluster',
      check: 'Checking',
      plan: 'Planning',
      compare: 'Comparing',
    },
    steps: 'Steps',
    nothing: 'There is nothing to do.',
    replace: 'Replace…',
    forever: 'cannot be undone',
    sure: (name: string) => `This cannot be undone. Type the cluster's name, ${name}, to start.`,
    typeName: "Cluster's name",
    skipBackup: 'Continue without a backup',
    losePods: 'Accept the loss of these pods',
    powerOff: 'Switch the hosts off too, a minute after the end',
    begin: 'Begin',
  },
  zh: {
    of: zh,
    doing: { reach: '正在连接主机', survey: '正在查看集群', check: '正在检查', plan: '正在制定计划', compare: '正在比对' },
    steps: '将要执行',
    nothing: '无需执行：已是所需状态。',
    replace: '替换…',
    forever: '不可撤销',
    sure: (name) => `此操作不可撤销。请输入集群名称 ${name} 以开始。`,
    typeName: '集群名称',
    skipBackup: '不备份，继续',
    losePods: '允许丢失这些 Pod',
    powerOff: '停机完成一分钟后关闭主机电源',
    begin: '开始',
  },
});
