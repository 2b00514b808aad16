import type { StepKind } from '../../../plan/step-kind.ts';

const kind = (title: string, en: string, zh: string, typicalMs = 1000): StepKind => ({ title, label: { en, zh }, typicalMs });

export const nodeSteps = {
  stop: {
    ...kind('stop-moving-node', 'stop the kubelet and the containers', '停止 kubelet 和容器', 15_000),
    heading: { en: 'Stop', zh: '停止' },
    isRolling: true,
  },
  updateMember: kind('update-etcd-peer-url', 'update the etcd member’s peer URL', '更新 etcd 成员的 peer URL'),
  start: {
    ...kind('start-moved-node', 'start the node at its new address', '在新 IP 上启动节点', 30_000),
    heading: { en: 'Start', zh: '启动' },
  },
} satisfies Record<string, StepKind>;

export const endpointSteps = {
  prepare: kind('prepare-endpoint', 'add the new endpoint to certificates and hosts files', '将新的 API 地址加入证书和主机文件'),
  start: kind('start-endpoint', 'start the new endpoint', '启动新的 API 地址'),
  check: kind('check-endpoint', 'check that the new endpoint is reachable', '检查新的 API 地址可以访问'),
  switchNode: {
    ...kind('switch-endpoint', 'switch the kubelet to the new endpoint', '将 kubelet 切换到新的 API 地址', 5000),
    heading: { en: 'Switch the kubelet', zh: '切换 kubelet' },
    isRolling: true,
  },
  awaitNode: {
    ...kind('await-switched-node', 'wait until the node is Ready', '等待节点就绪', 5000),
    heading: { en: 'Node is Ready', zh: '节点就绪' },
  },
  removeOld: kind('remove-old-endpoint', 'remove the old endpoint', '移除原有的 API 地址'),
} satisfies Record<string, StepKind>;
