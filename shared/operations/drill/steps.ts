import { type FaultName, faultNames, faultLabels } from '../../plan/resources/fault.ts';
import type { StepKind } from '../../plan/step-kind.ts';

export const startProbes: StepKind = {
  title: 'start-drill-pods',
  words: { en: 'start the test pods', zh: '启动测试 Pod' },
  usualMs: 4_000,
};

export const faultStep = (fault: FaultName): StepKind => ({
  title: `fault-${fault}`,
  words: faultLabels[fault],
  usualMs: 24_000,
});

export const healFault: StepKind = { title: 'heal-fault', words: { en: 'heal the fault', zh: '恢复故障' } };

export const deleteProbes: StepKind = {
  title: 'delete-drill-pods',
  words: { en: 'delete the test pods', zh: '删除测试 Pod' },
  usualMs: 1_000,
};

export const drillSteps: readonly StepKind[] = [startProbes, ...faultNames.map(faultStep), healFault, deleteProbes];
