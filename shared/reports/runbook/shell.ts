import type { PlannedStep } from '../../contract/plans.ts';
import type { Plan, Step } from '../../plan/plan.ts';
import type { Language } from '../../model/language.ts';
import { kindOf } from '../../plan/resources/kind-of.ts';
import { wordsOf } from '../../operations/step-kinds.ts';
import { dispatch, prelude } from './script-prelude.ts';
import { comment, commandLine, quoted } from '../../model/text/shell-words.ts';

/**
 * The plan as one POSIX shell script, for those who must type: run on each host with the host's name. It does what the steps say that are
 * not satisfied, and waits for a person where another host comes first. Secrets are named in it, never held.
 * @param planned the plan as it was compared with the hosts; every step is written out without it
 * @param practice whether the plan is a practice cluster's
 */
export function runbookShell(plan: Plan, language: Language, planned: readonly PlannedStep[] = [], practice = false): string {
  const done = new Set(planned.filter(({ satisfied }) => satisfied).map(({ id }) => id));
  const steps = plan.steps.filter(({ id }) => !done.has(id));
  const hosts = [...new Set(steps.map(({ host }) => host))];
  return [
    prelude({ name: plan.cluster, practice }, valuesOf(steps), language),
    ...steps.map((step) => stepFunction(step, language)),
    dispatch(hosts, (host) => hostBody(steps, host, language), language),
  ].join('\n');
}

const functionOf = ({ id }: Step): string => `step_${id.replace(/[^A-Za-z0-9]/g, '_')}`;

function stepFunction(step: Step, language: Language): string {
  const body = step.resources.map((resource) => kindOf(resource).shell(resource)).join('\n');
  return `${comment(`${step.host}: ${wordsOf(step.title, language)}`)}\n${functionOf(step)}() {\n${body === '' ? ':' : body}\n}\n`;
}

function hostBody(steps: readonly Step[], host: string, language: Language): string {
  const own = new Map(steps.map((step) => [step.id, step]));
  const here = steps.filter((step) => step.host === host);
  const values = valuesOf(here);
  const need = values.length === 0 ? [] : [`  need ${commandLine(values)}`];
  const lines = here.flatMap((step) => {
    const others = step.needs.flatMap((id) => own.get(id) ?? []).filter((need) => need.host !== host);
    const labels = others.map((need) => quoted(`${need.host}: ${wordsOf(need.title, language)}`));
    return [
      ...(labels.length === 0 ? [] : [`  wait_for ${labels.join(' ')}`]),
      `  say ${quoted(`${host}: ${wordsOf(step.title, language)}`)}`,
      `  ${functionOf(step)}`,
    ];
  });
  return [...need, ...lines].join('\n');
}

/** The names of the deferred values in what these steps bring, each once. */
const valuesOf = (steps: readonly Step[]): string[] => {
  const resources = steps.flatMap((step) => step.resources);
  return [...new Set(resources.flatMap((resource) => kindOf(resource).values?.(resource) ?? []))].sort();
};
