import { memo, useDeferredValue } from 'react';
import { useMessages } from '../locales/language.tsx';
import { shellMessages } from '../locales/shell.ts';
import { deploymentSteps, routeToHash, surveySteps, type ScreenName, type StepName } from '../router/route.ts';
import { useCluster } from '../store/use-cluster.tsx';
import { type WizardState, stepState, type StepState } from './step-state.ts';

const icons: Readonly<Record<StepState, string | undefined>> = {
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
  const { summary, record, draft, storedSecrets, bundle, hosts, surveying, isDisconnected, isPlanRefused, visited } =
    useDeferredValue(useCluster((state) => state));
  const cluster: WizardState = {
    summary,
    record,
    draft,
    storedSecrets,
    bundle,
    hosts,
    surveying,
    isDisconnected,
    isPlanRefused,
    visited,
  };
  const names: readonly StepName[] = draft.purpose === 'survey' ? surveySteps : deploymentSteps;
  return (
    <ol>
      {names.map((step, index) => (
        <Step key={step} {...cluster} dir={dir} step={step} number={index + 1} isCurrent={step === current} />
      ))}
    </ol>
  );
}

interface StepProps extends WizardState {
  readonly dir: string;
  readonly step: StepName;
  readonly number: number;
  readonly isCurrent: boolean;
}

/** Each step computes its own state, so that React can render a frame between validating the spec and running the checks. */
const Step = memo(function Step({ dir, step, number, isCurrent, ...cluster }: StepProps) {
  const messages = useMessages(shellMessages);
  const state = stepState(step, cluster);
  const stateLabel = messages.stepState[state];
  return (
    <li>
      <a href={routeToHash({ page: 'cluster', dir, step })} aria-current={isCurrent ? 'step' : undefined} data-state={state}>
        <span className="mark" aria-hidden>
          {icons[state] ?? number}
        </span>
        <span>
          {messages.steps[step]}
          {stateLabel !== '' && <small>{stateLabel}</small>}
        </span>
      </a>
    </li>
  );
});
