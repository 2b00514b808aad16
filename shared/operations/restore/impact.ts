import { type DescribeImpact, sentences } from '../impact.ts';

/** What an etcd restore loses, keeps and interrupts, for its confirmation prompt. */
export const restoreImpact: DescribeImpact<unknown> = (_, plan) => ({
  lost: {
    en: 'Every change to Kubernetes objects since the backup. Objects that were deleted since then are restored.',
    zh: '备份之后对 Kubernetes 对象的所有更改。此后删除的对象会重新出现。',
  },
  kept: sentences(
    { en: 'The data in persistent volumes.', zh: '持久卷中的数据。' },
    plan.takesBackup && {
      en: 'The current state is backed up first.',
      zh: '开始前会先备份当前状态。',
    },
  ),
  interrupted: {
    en: 'The API is unavailable during the restore, and the kubelets, kube-proxy, the CNI and CoreDNS restart. Pods that are not in the backup are terminated; your other pods keep running.',
    zh: '期间 API 不可用，kubelet、kube-proxy、CNI 和 CoreDNS 会重启。备份中没有的 Pod 会被终止，其余业务 Pod 继续运行。',
  },
  // measured by `npm run bench -- operations`
  seconds: Math.max(plan.typicalSeconds, 60),
  risk: 'data-loss',
});
