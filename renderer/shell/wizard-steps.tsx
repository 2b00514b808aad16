import { memo, useDeferredValue } from 'react';
import { useWords } from '../locales/language.tsx';
import { shell } from '../locales/shell.ts';
import { deploymentSteps, hashOf, surveySteps, type ScreenName, type StepName } from '../router/route.ts';
import { useCluster } from '../store/use-cluster.tsx';
import { type Known, stepState, type StepState } from './step-state.ts';

const marks: Readonly<Record<StepState, string | undefined>> = {
  todo: undefined,
  done: '✓',
  attention: '!',
  busy: '…',
  paused: '‖',
  unknown: '?',
};

/** The steps of a deployment or a survey with their states. All of them can be opened at any time. */
export function WizardSteps({ dir, current }: { readonly dir: string; readonly current: ScreenName | undefined }) {
  // with hundreds of nodes, running all checks would delay typing
  const { summary, record, draft, kept, bundle, hosts, surveying, lost, refused, visited } = useDeferredValue(
    useCluster((state) => state),
  );
  const known = { summary, record, draft, kept, bundle, hosts, surveying, lost, refused, visited };
  const names: readonly StepName[] = draft.purpose === 'survey' ? surveySteps : deploymentSteps;
  return (
    <ol>
      {names.map((step, index) => (
        <Step key={step} {...known} dir={dir} step={step} number={index + 1} isCurrent={step === current} />
      ))}
    </ol>
  );
}

interface StepProps extends Known {
  readonly dir: string;
  readonly step: StepName;
  readonly number: number;
  readonly isCurrent: boolean;
}

/** Each computes its own state, so that React can draw a frame between the validation of the spec and the checks. */
const Step = memo(function Step({ dir, step, number, isCurrent, ...known }: StepProps) {
  const words = useWords(shell);
  const state = stepState(step, known);
  const says = words.stepState[state];
  return (
    <li>
      <a href={hashOf({ page: 'cluster', dir, step })} aria-current={isCurrent ? 'step' : undefined} data-state={state}>
        <span className="mark" aria-hidden>
          {marks[state] ?? number}
        </span>
        <span>
          {words.steps[step]}
          {says !== '' && <small>{says}</small>}
        </span>
      </a>
    </li>
  );
});
