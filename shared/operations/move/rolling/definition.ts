import { engineOperation } from '../../operation.ts';
import { changeEndpointImpact, moveNodesImpact } from '../impact.ts';
import { changeEndpointRequest, moveNodesRequest } from './request.ts';
import { endpointSteps, nodeSteps } from './steps.ts';
import { leavesAddresses } from '../unfinished.ts';

/** A node that has lost its old address makes the cluster degraded, and so does an interrupted run. */
const allowedIn = ['running', 'degraded'] as const;

export const moveNodesOperation = engineOperation(moveNodesRequest, {
  allowedIn,
  steps: Object.values(nodeSteps),
  leaves: leavesAddresses,
  // these may be waiting for a node whose address has changed
  runsDuring: ['settings', 'certificates', 'versions', 'removal'],
  impact: moveNodesImpact,
  supersedesEarlierRuns: true,
  titles: {
    en: { name: 'Move nodes', running: 'Moving the nodes', success: 'Nodes moved', failed: 'The address change stopped' },
    zh: { name: '更换节点 IP', running: '正在更换节点 IP', success: '节点 IP 已更换', failed: '更换节点 IP 已停止' },
  },
  display: {
    result: {
      next: 'overview',
      note: {
        en: 'Copy the new addresses into your own spec file, if you have one.',
        zh: '如有自己的配置文件，请同步更新其中的 IP。',
      },
    },
  },
  successMessage: () => ({
    en: 'The nodes are running at their new addresses. Copy the addresses into your own spec file.',
    zh: '节点已在新 IP 上运行。请同步更新自己的配置文件。',
  }),
});

export const changeEndpointOperation = engineOperation(changeEndpointRequest, {
  allowedIn,
  steps: Object.values(endpointSteps),
  leaves: leavesAddresses,
  runsDuring: ['settings'],
  impact: changeEndpointImpact,
  supersedesEarlierRuns: true,
  titles: {
    en: {
      name: 'Change endpoint',
      running: 'Changing the endpoint',
      success: 'Endpoint changed',
      failed: 'The endpoint change stopped',
    },
    zh: { name: '更换 API 地址', running: '正在更换 API 地址', success: 'API 地址已更换', failed: '更换 API 地址已停止' },
  },
  display: {
    result: {
      next: 'overview',
      note: { en: 'Put the new endpoint into your kubeconfigs.', zh: '请将新的 API 地址写入各 kubeconfig。' },
    },
  },
  successMessage: (_, { exports }) => ({
    en: `The cluster uses the new endpoint. Put the server of admin.conf in ${exports} into your kubeconfigs, and copy the endpoint into your own spec file.`,
    zh: `集群已使用新的 API 地址。请将 ${exports} 中 admin.conf 的 server 写入各 kubeconfig，并同步更新自己的配置文件。`,
  }),
});
