import type { StepKind } from '../../plan/step-kind.ts';

export const startNode: StepKind = {
  title: 'start-node',
  label: { en: 'start Kubernetes on the host', zh: '启动主机上的 Kubernetes' },
};
