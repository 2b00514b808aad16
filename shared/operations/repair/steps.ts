import type { StepKind } from '../../plan/step-kind.ts';

// The steps of `barque repair`. A `title` is the step's stored id, and a `label` its displayed name.

export const repairNode: StepKind = {
  title: 'repair-node',
  label: { en: 'restore files and start services', zh: '恢复文件并启动服务' },
};

export const restartRepaired: StepKind = {
  title: 'repair-control-plane',
  label: { en: 'restart the control plane with the restored files', zh: '使用恢复的文件重启控制平面' },
};

export const returnRepaired: StepKind = {
  title: 'repair-return',
  label: { en: 'return the master to service', zh: '恢复 master 的服务' },
};

export const retireMember: StepKind = {
  title: 'repair-etcd-stop',
  label: { en: 'stop the damaged etcd member and keep its data', zh: '停止损坏的 etcd 成员并保留其数据' },
};

export const removeMember: StepKind = {
  title: 'repair-etcd-remove',
  label: { en: 'remove the damaged etcd member until it is rebuilt', zh: '暂时移除损坏的 etcd 成员，稍后重建' },
};

export const replaceMember: StepKind = {
  title: 'repair-etcd-add',
  label: { en: 're-add the etcd member as a learner', zh: '以 learner 身份重新添加 etcd 成员' },
};

export const startMember: StepKind = {
  title: 'repair-etcd-start',
  label: { en: 'start the etcd member', zh: '启动 etcd 成员' },
};

export const promoteMember: StepKind = {
  title: 'repair-etcd-promote',
  label: { en: 'promote the etcd member', zh: '提升 etcd 成员' },
};

export const reconnectMember: StepKind = {
  title: 'repair-etcd-use',
  label: { en: 'reconnect the API server to etcd', zh: '将 API server 重新连接到 etcd' },
};

export const repairAddOns: StepKind = {
  title: 'repair-add-ons',
  label: { en: 'restore DNS, kube-proxy or the pod network', zh: '恢复 DNS、kube-proxy 或 Pod 网络' },
};

export const clearRepair: StepKind = {
  title: 'repair-clear',
  label: { en: 'remove temporary repair files', zh: '清理修复的工作文件' },
};
