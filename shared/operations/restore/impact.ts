import { type DescribeImpact, sentences } from '../impact.ts';
import type { RestoreRequest } from './request.ts';

const fromBackup = {
  lost: {
    en: 'Every change to Kubernetes objects since the backup. Objects that were deleted since then are restored.',
    zh: '备份之后对 Kubernetes 对象的所有更改。此后删除的对象会重新出现。',
  },
  kept: { en: 'The data in persistent volumes.', zh: '持久卷中的数据。' },
  pods: {
    en: 'Pods that are not in the backup are terminated; your other pods keep running.',
    zh: '备份中没有的 Pod 会被终止，其余业务 Pod 继续运行。',
  },
};

const fromSurvivors = {
  lost: { en: 'Writes that reached only the lost masters.', zh: '只到达了已丢失 master 的写入。' },
  kept: {
    en: 'Every write that the newest surviving member has, and the data in persistent volumes.',
    zh: '数据最新的幸存成员上的全部写入，以及持久卷中的数据。',
  },
  pods: { en: 'Your pods on the other hosts keep running.', zh: '其余主机上的业务 Pod 继续运行。' },
};

/** What an etcd restore loses, keeps and interrupts, for its confirmation prompt. */
export const restoreImpact: DescribeImpact<Pick<RestoreRequest, 'backup'>> = ({ backup }, plan) => {
  const { lost, kept, pods } = backup === undefined ? fromSurvivors : fromBackup;
  return {
    lost,
    kept: sentences(kept, plan.takesBackup && { en: 'The current state is backed up first.', zh: '开始前会先备份当前状态。' }),
    interrupted: sentences(
      {
        en: 'The API is unavailable during the restore, and the kubelets, kube-proxy, the CNI and CoreDNS restart.',
        zh: '期间 API 不可用，kubelet、kube-proxy、CNI 和 CoreDNS 会重启。',
      },
      pods,
    ),
    // measured by `npm run bench -- operations`
    seconds: Math.max(plan.typicalSeconds, 60),
    risk: 'data-loss',
  };
};
