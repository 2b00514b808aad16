import { type Impact, sentences } from './impact.ts';

/** The impact of a rollback to an earlier version. That is three runs in a row, so no single operation describes it. */
export const rollbackImpact = ({ skipsBackup }: { readonly skipsBackup: boolean }): Impact => ({
  lost: {
    en: 'Every change to Kubernetes objects since this backup, manual edits to cluster files, and images that are not in the bundle.',
    zh: '此备份之后对 Kubernetes 对象的所有更改、对集群文件的手工修改，以及离线包中没有的镜像。',
  },
  kept: sentences(
    { en: 'The data in persistent volumes, and the CAs.', zh: '持久卷中的数据和 CA。' },
    !skipsBackup && {
      en: 'If etcd is available, the current state is backed up first.',
      zh: '如果 etcd 可用，开始前会先备份当前状态。',
    },
  ),
  interrupted: { en: 'All pods and the API are down during the rollback.', zh: '期间所有 Pod 和 API 均不可用。' },
  // the sum of a reset, a deployment and a restore in the lab
  seconds: 300,
  risk: 'data-loss',
});
