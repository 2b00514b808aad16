import type { StepId } from '../../plan/plan.ts';
import type { StepDraft } from '../../plan/step-draft.ts';
import { stepIds } from '../planner/components.ts';

/** The stages of a restore, each with those that must have ended on all hosts before it begins. */
const stageNeeds = {
  prepare: [],
  stop: ['prepare'],
  recover: ['stop'],
  clearPodCidrs: ['stop'],
  replaceData: ['stop', 'recover', 'clearPodCidrs'],
  startEtcd: ['replaceData'],
  checkEtcd: ['startEtcd'],
  serveApi: ['checkEtcd'],
  updateAddresses: ['serveApi'],
  publishCa: ['serveApi', 'updateAddresses'],
  restartKubelets: ['serveApi', 'updateAddresses', 'publishCa'],
  awaitAddresses: ['restartKubelets'],
  labelNodes: ['restartKubelets'],
  removeNodes: ['serveApi'],
  removeCopies: ['checkEtcd'],
} as const;
type Stage = keyof typeof stageNeeds;

export type RestoreStages<Step extends StepDraft> = { readonly [stage in Stage]?: readonly Step[] };

const isStage = (name: string): name is Stage => name in stageNeeds;

/** Orders the restore of any cluster. A stage without steps is passed over. */
export function orderRestore<Step extends StepDraft>(stages: RestoreStages<Step>): Step[] {
  const needsOf = (stage: Stage): StepId[] =>
    stageNeeds[stage].flatMap((earlier) => (stages[earlier]?.length ? stepIds(stages[earlier]) : needsOf(earlier)));
  return Object.keys(stages)
    .filter(isStage)
    .flatMap((stage) => (stages[stage] ?? []).map((step) => ({ ...step, needs: [...new Set(needsOf(stage))] })));
}
