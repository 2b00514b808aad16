import type { Language } from '../../shared/model/language.ts';
import { stepLabel } from '../../shared/operations/step-kinds.ts';
import { changeSummary } from '../../shared/operations/summary.ts';
import { formatResource } from '../../shared/plan/resources/kind-of.ts';
import { phaseLabels, phases } from '../../shared/plan/phases.ts';
import type { PlanResult } from '../engine/use-cases/plans.ts';

const messages = {
  en: { nothing: 'nothing to change', satisfied: 'up to date', irreversible: 'irreversible' },
  zh: { nothing: '无需更改', satisfied: '无需更改', irreversible: '不可撤销' },
};

/** Formats a plan: phases, steps, and the changes of each, with file diffs. */
export function formatPlan({ steps, diffs: resourceDiffs, changes }: PlanResult, language: Language): string {
  const msg = messages[language];
  const lines: string[] = [];
  for (const phase of phases) {
    const phaseSteps = steps.filter((step) => step.phase === phase);
    if (phaseSteps.length > 0) lines.push(`== ${phaseLabels[phase][language]}`);
    for (const step of phaseSteps) {
      const risk = step.risk === 'irreversible' ? `  [${msg.irreversible}]` : '';
      lines.push(`  ${step.host}: ${stepLabel(step.title, language)}${risk}`);
      // `step.changes` has one entry for each unsatisfied resource, in the order of the resources
      const stepChanges = step.changes.values();
      for (const { state, resource } of resourceDiffs.get(step.id) ?? []) {
        lines.push(
          state === 'satisfied' ? `    = ${formatResource(resource)}  (${msg.satisfied})` : `    ~ ${formatResource(resource)}`,
        );
        if (state === 'unsatisfied')
          lines.push(...(stepChanges.next().value?.differences ?? []).map((line) => `        ${line}`));
      }
    }
  }
  lines.push('', changes.length === 0 ? msg.nothing : changeSummary(changes, language));
  return `${lines.join('\n')}\n`;
}
