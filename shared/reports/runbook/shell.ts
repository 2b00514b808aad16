import type { PlannedStep } from '../../contract/plans.ts';
import type { Plan, Step } from '../../plan/plan.ts';
import type { Language } from '../../model/language.ts';
import { kindOf } from '../../plan/resources/kind-of.ts';
import { stepLabel } from '../../operations/step-kinds.ts';
import { dispatch, prelude } from './script-prelude.ts';
import { comment, commandLine, quoted } from '../../model/text/shell-quoting.ts';

/**
 * Renders the plan as one POSIX shell script for manual installation, run on each host with that host's name. It performs the
 * unsatisfied steps, and pauses where another host must go first. It refers to secrets by name and contains none.
 * @param planned the plan diffed against the hosts; without it, every step is included
 * @param practice whether the plan is for a simulated cluster
 */
export function runbookShell(plan: Plan, language: Language, planned: readonly PlannedStep[] = [], practice = false): string {
  const done = new Set(planned.filter(({ satisfied }) => satisfied).map(({ id }) => id));
  const steps = plan.steps.filter(({ id }) => !done.has(id));
  const hosts = [...new Set(steps.map(({ host }) => host))];
  return [
    prelude({ name: plan.cluster, practice }, listDeferredValues(steps), language),
    ...steps.map((step) => stepFunction(step, language)),
    dispatch(hosts, (host) => hostBody(steps, host, language), language),
  ].join('\n');
}

const functionName = ({ id }: Step): string => `step_${id.replace(/[^A-Za-z0-9]/g, '_')}`;

function stepFunction(step: Step, language: Language): string {
  const body = step.resources.map((resource) => kindOf(resource).shell(resource)).join('\n');
  return `${comment(`${step.host}: ${stepLabel(step.title, language)}`)}\n${functionName(step)}() {\n${body === '' ? ':' : body}\n}\n`;
}

function hostBody(steps: readonly Step[], host: string, language: Language): string {
  const stepsById = new Map(steps.map((step) => [step.id, step]));
  const hostSteps = steps.filter((step) => step.host === host);
  const values = listDeferredValues(hostSteps);
  const need = values.length === 0 ? [] : [`  need ${commandLine(values)}`];
  const lines = hostSteps.flatMap((step) => {
    const remoteDependencies = step.needs.flatMap((id) => stepsById.get(id) ?? []).filter((need) => need.host !== host);
    const labels = remoteDependencies.map((need) => quoted(`${need.host}: ${stepLabel(need.title, language)}`));
    return [
      ...(labels.length === 0 ? [] : [`  wait_for ${labels.join(' ')}`]),
      `  say ${quoted(`${host}: ${stepLabel(step.title, language)}`)}`,
      `  ${functionName(step)}`,
    ];
  });
  return [...need, ...lines].join('\n');
}

/** The distinct names of the deferred values (those that a plan only names, such as secrets) that these steps use. */
const listDeferredValues = (steps: readonly Step[]): string[] => {
  const resources = steps.flatMap((step) => step.resources);
  return [...new Set(resources.flatMap((resource) => kindOf(resource).deferredValues?.(resource) ?? []))].sort();
};
