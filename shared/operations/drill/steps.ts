import { type FaultName, faultNames, faultLabels } from '../../plan/resources/fault.ts';
import type { StepKind } from '../../plan/step-kind.ts';

// The steps of a failover drill: start test pods, inject and revert each fault, and delete the pods.

export const startTestPods: StepKind = {
  title: 'start-drill-pods',
  label: { en: 'start the test pods', zh: '启动测试 Pod' },
  typicalMs: 4_000,
};

export const faultStep = (fault: FaultName): StepKind => ({
  title: `fault-${fault}`,
  label: faultLabels[fault],
  typicalMs: 24_000,
});

export const healFault: StepKind = { title: 'heal-fault', label: { en: 'revert the fault', zh: '恢复故障' } };

export const deleteTestPods: StepKind = {
  title: 'delete-drill-pods',
  label: { en: 'delete the test pods', zh: '删除测试 Pod' },
  typicalMs: 1_000,
};

export const drillSteps: readonly StepKind[] = [startTestPods, ...faultNames.map(faultStep), healFault, deleteTestPods];
