import { notVerified, type StepKind } from '../../plan/step-kind.ts';

// The steps of a cluster shutdown. A `title` is the step's stored id.

export const stopWorkloads: StepKind = {
  title: 'stop-workloads',
  label: { en: 'stop the workloads', zh: '停止业务 Pod' },
  skipWarning: {
    en: 'Pods that are still running are killed when the host powers off, possibly before they have saved their data.',
    zh: '仍在运行的 Pod 会随主机关机一起终止，可能来不及保存数据。',
  },
};

export const stopSystemPods: StepKind = {
  title: 'stop-system-pods',
  label: { en: 'stop the control plane and the system pods', zh: '停止控制平面和系统 Pod' },
  skipWarning: {
    en: 'System pods keep running until the host is powered off.',
    zh: 'Kubernetes 自身的 Pod 会继续运行，直到主机关机。',
  },
};

export const checkEtcdConsistency: StepKind = {
  title: 'etcd-level',
  label: { en: 'verify: all etcd members have the same data', zh: '验证：所有 etcd 成员数据一致' },
  skipWarning: notVerified('all etcd members have the same data', '所有 etcd 成员数据一致'),
};

export const stopEtcd: StepKind = {
  title: 'stop-etcd',
  label: { en: 'stop the etcd member', zh: '停止 etcd 成员' },
};

export const powerOff: StepKind = {
  title: 'power-off',
  label: { en: 'schedule power-off in one minute', zh: '一分钟后关闭主机' },
};
