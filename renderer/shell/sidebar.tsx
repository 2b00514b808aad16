import { useDeferredValue, useMemo } from 'react';
import { titlesOf } from '../../shared/operations/requests.ts';
import { useLanguage, useWords } from '../locales/language.tsx';
import { shell } from '../locales/shell.ts';
import { deploymentSteps, hashOf, surveySteps, type ScreenName, type StepName } from '../router/route.ts';
import { useCluster } from '../store/use-cluster.tsx';
import { wasBegun } from '../store/was-begun.ts';
import { stepState, type StepState } from './step-state.ts';

const marks: Readonly<Record<StepState, string | undefined>> = {
  todo: undefined,
  done: '✓',
  attention: '!',
  busy: '…',
  paused: '‖',
  unknown: '?',
};

/**
 * The sidebar: the steps of a deployment or a survey with their states, and the cluster's status if it may exist. All of them can
 * be opened at any time.
 */
export function Sidebar({ dir, current }: { readonly dir: string; readonly current: ScreenName | undefined }) {
  const words = useWords(shell);
  // with hundreds of nodes, running all checks would delay typing
  const { summary, record, draft, kept, bundle, hosts, surveying, lost, refused } = useDeferredValue(
    useCluster((state) => state),
  );
  const language = useLanguage();
  // every run is shown on the page of the deployment
  const operation = summary.run?.operation ?? 'deploy';
  const isSurvey = draft.purpose === 'survey';
  const names: readonly StepName[] = isSurvey ? surveySteps : deploymentSteps;
  const states = useMemo(
    () => names.map((step) => stepState(step, { summary, record, draft, kept, bundle, hosts, surveying, lost, refused })),
    [names, summary, record, draft, kept, bundle, hosts, surveying, lost, refused],
  );
  return (
    <nav className="rail" aria-label={isSurvey ? words.surveyRail : words.rail}>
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
                  {step === 'deploy' && operation !== 'deploy' && (
                    <small>{titlesOf(operation, language, summary.run?.variant).name}</small>
                  )}
                  {says !== '' && <small>{says}</small>}
                </span>
              </a>
            </li>
          );
        })}
      </ol>
      {!isSurvey &&
        wasBegun(summary) &&
        (
          [
            ['status', '≡', words.steps.status],
            [undefined, '⌂', words.clusterPage],
          ] as const
        ).map(([step, mark, name]) => (
          <a
            key={mark}
            className="beside"
            href={hashOf({ page: 'cluster', dir, step })}
            aria-current={current === step ? 'page' : undefined}
          >
            <span className="mark" aria-hidden>
              {mark}
            </span>
            {name}
          </a>
        ))}
    </nav>
  );
}
