import type { StepKind } from '../../plan/step-kind.ts';

export const updatePackages: StepKind = {
  title: 'update-packages',
  heading: { en: 'Packages', zh: '软件包' },
  label: { en: 'update OS packages', zh: '更新系统软件包' },
  typicalMs: 60_000,
};
