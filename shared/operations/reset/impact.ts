import { type DescribeImpact, nameNodes, sentences } from '../impact.ts';
import type { ResetRequest } from './request.ts';

/** What a reset of some or all hosts loses and keeps, for its confirmation prompt. */
export const resetImpact: DescribeImpact<ResetRequest> = ({ nodes }, plan) => {
  const hostFiles = { en: 'Mounted disks, OS packages and your own files.', zh: '挂载的磁盘、操作系统软件包和您自己的文件。' };
  const common = { seconds: plan.typicalSeconds, risk: 'data-loss' } as const;
  if (nodes !== undefined)
    return {
      ...common,
      lost: {
        en: `Kubernetes, its containers and its files on ${nameNodes(nodes).en}.`,
        zh: `${nameNodes(nodes).zh}上的 Kubernetes 及其容器和文件。`,
      },
      kept: sentences({ en: 'The rest of the cluster.', zh: '集群的其余部分。' }, hostFiles),
      node: nodes.length === 1 ? nodes[0] : undefined,
    };
  return {
    ...common,
    lost: {
      en: 'The whole cluster: all Kubernetes objects, etcd’s data, and the containers and images on the nodes.',
      zh: '整个集群：所有 Kubernetes 对象、etcd 数据，以及各节点上的容器和镜像。',
    },
    kept: sentences(
      plan.takesBackup
        ? {
            en: 'The backups in the workspace, including a new one taken before the deletion.',
            zh: '工作区中的备份，包括开始前新做的一份。',
          }
        : { en: 'The backups in the workspace; no new one is taken.', zh: '工作区中已有的备份；不会再做新的备份。' },
      hostFiles,
    ),
    interrupted: { en: 'All pods and the API stop permanently.', zh: '所有 Pod 和 API 永久停止。' },
  };
};
