import { useDeferredValue, useMemo } from 'react';
import { useWords } from '../locales/language.tsx';
import { shell } from '../locales/shell.ts';
import { deploymentSteps, hashOf, surveySteps, type ScreenName, type StepName } from '../router/route.ts';
import { useCluster } from '../store/use-cluster.tsx';
import { stepState, type StepState } from './step-state.ts';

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
  const words = useWords(shell);
  // with hundreds of nodes, running all checks would delay typing
  const { summary, record, draft, kept, bundle, hosts, surveying, lost, refused, visited } = useDeferredValue(
    useCluster((state) => state),
  );
  const isSurvey = draft.purpose === 'survey';
  const names: readonly StepName[] = isSurvey ? surveySteps : deploymentSteps;
  const states = useMemo(
    () =>
      names.map((step) => stepState(step, { summary, record, draft, kept, bundle, hosts, surveying, lost, refused, visited })),
    [names, summary, record, draft, kept, bundle, hosts, surveying, lost, refused, visited],
  );
  return (
    <ol>
      {names.map((step, index) => {
        const state = states[index] ?? 'todo';
        const says = words.stepState[state];
        return (
          <li key={step}>
            <a
              href={hashOf({ page: 'cluster', dir, step })}
              aria-current={step === current ? 'step' : undefined}
              data-state={state}
            >
              <span className="mark" aria-hidden>
                {marks[state] ?? index + 1}
              </span>
              <span>
                {words.steps[step]}
                {says !== '' && <small>{says}</small>}
              </span>
            </a>
          </li>
        );
      })}
    </ol>
  );
}
