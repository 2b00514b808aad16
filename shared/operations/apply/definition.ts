import { z } from 'zod';
import type { Words } from '../../model/language.ts';
import { bundleFields } from '../bundle-fields.ts';
import { engineOperation } from '../operation.ts';

export const passedAllTests = (exports: string): Words => ({
  en: `The cluster is deployed and passed all tests. Kubeconfig, certificates and configuration are in ${exports}`,
  zh: `集群已建成并通过验证。kubeconfig、证书与配置文件位于 ${exports}`,
});

/** Reconciles the cluster with its spec. What may change in which state of the cluster is decided in cluster/changes.ts. */
export const applyOperation = engineOperation(z.object({ operation: z.literal('deploy'), ...bundleFields }), {
  resumable: 'always',
  stopsAtWindowEnd: true,
  titles: {
    en: { name: 'Deployment', running: 'Deploying', success: 'Cluster deployed', failed: 'The deployment stopped' },
    zh: { name: '部署', running: '正在部署', success: '集群部署完成', failed: '部署已停止' },
  },
  done: (_, { exports, hasSkips }) =>
    hasSkips
      ? {
          en: `The cluster is deployed, but steps were skipped. Kubeconfig, certificates and configuration are in ${exports}`,
          zh: `集群已建成，但有步骤被跳过。kubeconfig、证书与配置文件位于 ${exports}`,
        }
      : passedAllTests(exports),
});
