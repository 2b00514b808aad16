import { listMovingControlPlaneNodes } from '../../cluster/record.ts';
import { engineOperation } from '../operation.ts';
import { moveImpact } from './impact.ts';
import { moveRequest } from './request.ts';
import * as steps from './steps.ts';
import { anyChange } from '../unfinished/declaration.ts';
import { leavesAddresses } from './unfinished.ts';

/** Gives a cluster the new addresses of its hosts. The cluster's state says little: it is observed at addresses that it has not had. */
export const moveOperation = engineOperation(moveRequest, {
  steps: Object.values(steps),
  // earlier requests have the old addresses
  supersedesEarlierRuns: true,
  // until its end, kubelets and controllers are stopped
  leaves: {
    ...leavesAddresses,
    alsoLeaves: (record) => (listMovingControlPlaneNodes(record).length > 0 ? 'relocation' : undefined),
  },
  // no other operation reaches hosts that have lost their addresses
  runsDuring: anyChange,
  // it replaces a renewal's certificates, and finishes an extension
  settles: ({ strategy }) => (strategy === 'all-at-once' ? ['certificates', 'ca-expiry'] : []),
  impact: moveImpact,
  titles: {
    en: {
      name: 'Address change',
      running: 'Moving to the new addresses',
      success: 'Cluster moved',
      failed: 'The address change stopped',
    },
    zh: { name: '更换 IP', running: '正在更换集群 IP', success: '集群 IP 已更换', failed: '更换 IP 已停止' },
  },
  display: {
    result: {
      next: 'overview',
      note: {
        en: 'Put the new endpoint into your kubeconfigs, and take a backup.',
        zh: '请将新的 API 地址写入各 kubeconfig，并备份集群。',
      },
    },
  },
  successMessage: (_, { exports }) => ({
    en: `The cluster is running at its new addresses. Put the server of admin.conf in ${exports} into your kubeconfigs, and take a backup.`,
    zh: `集群已在新 IP 上运行。请将 ${exports} 中 admin.conf 的 server 写入各 kubeconfig，并备份集群。`,
  }),
});
