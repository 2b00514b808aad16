import type { StepKind } from '../step-kind.ts';

// The kinds of steps that take a node out of service, return it, or remove it. Each `title` is a stored id and cannot change.

export const cordon: StepKind = { title: 'cordon', label: { en: 'cordon the node', zh: '停止调度' }, typicalMs: 500 };
export const uncordon: StepKind = { title: 'uncordon', label: { en: 'uncordon the node', zh: '恢复调度' }, typicalMs: 500 };

export const returnToService: StepKind = {
  title: 'return-to-service',
  heading: { en: 'Return to service', zh: '恢复服务' },
  label: { en: 'check the node and return it to service', zh: '健康检查并恢复服务' },
  typicalMs: 10_000,
};

export const drain: StepKind = {
  title: 'drain',
  heading: { en: 'Drain', zh: '排空' },
  label: { en: 'drain the node', zh: '排空节点' },
  typicalMs: 3_300,
  skipWarning: {
    en: 'The node’s remaining pods are terminated when the node stops, regardless of their disruption budgets. Pods without a controller are lost.',
    zh: '节点上剩余的 Pod 会随节点一起终止，不再检查 PodDisruptionBudget；没有控制器管理的 Pod 会丢失。',
  },
};

export const awaitWorkloads: StepKind = {
  title: 'await-workloads',
  heading: { en: 'Workloads recover', zh: '业务恢复' },
  label: { en: 'wait until the evicted workloads are available', zh: '等待被驱逐的工作负载恢复可用' },
  typicalMs: 2_000,
  skipWarning: {
    en: 'The run continues while these workloads have fewer Ready pods than before. The next drain may evict their remaining replicas.',
    zh: '这些工作负载的就绪 Pod 少于排空前，运行仍会继续；下一次排空可能驱逐它们剩余的副本。',
  },
};

export const awaitSharedWorkloads: StepKind = {
  ...awaitWorkloads,
  title: 'await-shared-workloads',
  heading: { en: 'Replicas recover', zh: '副本恢复' },
  label: {
    en: 'wait for evicted workloads to recover before draining nodes that run their other replicas',
    zh: '等待后续节点上也有副本的工作负载恢复可用',
  },
};

export const releaseVip: StepKind = {
  title: 'stand-aside',
  label: { en: 'move the VIP and the etcd leadership to another master', zh: '将虚拟 IP 和 etcd 的 leader 身份交给其他 master' },
};

export const removeEtcdMember: StepKind = {
  title: 'leave-etcd',
  label: { en: 'remove the etcd member', zh: '从 etcd 中移除成员' },
};

export const clean: StepKind = {
  title: 'clean',
  label: { en: 'stop Kubernetes and remove its files', zh: '停止主机上的 Kubernetes 并删除其文件' },
  typicalMs: 5_400,
};

export const restoreHost: StepKind = {
  title: 'as-before',
  label: { en: 'restore the host’s original files and settings', zh: '恢复主机原有的文件与设置' },
  typicalMs: 3_600,
  skipWarning: {
    en: 'Barque’s changes to the host’s files, kernel settings and swap are not reverted, and the saved originals are discarded.',
    zh: 'Barque 在主机上更改过的文件、内核参数和 swap 保持现状，原来的内容不再保留。',
  },
};

export const removeBarqueFiles: StepKind = {
  title: 'forget',
  label: { en: 'remove Barque’s own files', zh: '删除 Barque 自身的文件' },
  typicalMs: 1_100,
};

export const removeNode: StepKind = {
  title: 'remove-node',
  label: { en: 'remove the node from Kubernetes', zh: '从 Kubernetes 中移除节点' },
  typicalMs: 2_300,
};

export const keepEdits: StepKind = {
  title: 'keep-edits',
  label: { en: 'copy the files that may hold manual edits', zh: '备份可能含有手工修改的文件' },
  typicalMs: 300,
};

export const updateNodeLists: StepKind = {
  title: 'follow',
  label: { en: 'update the host’s lists of cluster nodes', zh: '更新本机的节点列表' },
  typicalMs: 300,
};

/** Changes a node's IP address. While the cluster's record lists this step as pending, the node may have old addresses. */
export const moveNode: StepKind = {
  title: 'move-node',
  label: { en: 'stop the containers, and write the new addresses and certificates', zh: '停止容器，写入新 IP 和证书' },
};
/** While the cluster's record lists this step as pending, a move has gone on without the master. */
export const rejoinEtcd: StepKind = {
  title: 'rejoin-etcd',
  label: { en: 'add the master to etcd again, as a learner', zh: '以 learner 身份将 master 重新加入 etcd' },
};
export const updateSystemAddresses: StepKind = {
  title: 'update-system-addresses',
  label: { en: 'update the addresses in system ConfigMaps and pods', zh: '更新系统对象中的 IP' },
};
export const awaitSystemPods: StepKind = {
  title: 'await-system-pods',
  label: { en: 'wait for the recreated system pods', zh: '等待重建的系统 Pod 就绪' },
};

export const testScheduledSnapshot: StepKind = {
  title: 'test-scheduled-snapshot',
  label: { en: 'test the newest scheduled snapshot', zh: '测试最新的定时快照' },
};

export const saveScheduledSnapshot: StepKind = {
  title: 'save-scheduled-snapshot',
  label: { en: 'copy the newest scheduled snapshot to the workspace', zh: '将最新的定时快照取回工作区' },
};
