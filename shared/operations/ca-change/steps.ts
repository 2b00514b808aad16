import type { StepKind } from '../../plan/step-kind.ts';

// The steps of a CA extension or rotation. A `title` is the step's stored id.

export const updateControlPlane: StepKind = {
  title: 'ca-control-plane',
  heading: { en: 'Control plane', zh: '控制平面' },
  isRolling: true,
  label: { en: 'install the CA certificates and restart the control plane', zh: '安装 CA 并重启控制平面' },
  typicalMs: 10_000,
};

export const updateKubelet: StepKind = {
  title: 'ca-kubelet',
  heading: { en: 'kubelet', zh: 'kubelet' },
  label: { en: 'install the CA certificate and restart the kubelet', zh: '安装 CA 并重启 kubelet' },
  typicalMs: 3000,
};

export const restartNodeAgents: StepKind = {
  title: 'ca-node',
  heading: { en: 'Restart the node’s agents', zh: '重启节点组件' },
  isRolling: true,
  label: { en: 'restart the kubelet, kube-proxy and the CNI', zh: '重启 kubelet、kube-proxy 和 CNI' },
  typicalMs: 4000,
};

export const awaitNode: StepKind = {
  title: 'ca-node-ready',
  heading: { en: 'Node is Ready', zh: '节点就绪' },
  label: { en: 'wait for the node and its system pods', zh: '等待节点及其系统 Pod 就绪' },
  typicalMs: 5000,
};

export const restartDns: StepKind = {
  title: 'ca-dns',
  label: { en: 'rolling restart of CoreDNS', zh: '滚动重启 CoreDNS' },
  typicalMs: 15_000,
};
