import { running } from '../../../shared/operations/run/selectors.ts';
import { Panel } from '../../components/panel.tsx';
import { runPageMessages } from '../../locales/run.ts';
import { useMessages } from '../../locales/language.tsx';
import { useThrottledRun, type SelectedCell, type RunStore } from './use-run.ts';
import { StepActivity } from './step-activity.tsx';

/** The maximum number of running steps in the list. */
const maxVisibleSteps = 40;

/** The running steps, the longest first. */
export function RunningNow({
  store,
  now,
  select,
}: {
  readonly store: RunStore;
  readonly now: number;
  readonly select: (cell: SelectedCell) => void;
}) {
  const messages = useMessages(runPageMessages);
  const state = useThrottledRun(store);
  const steps = running(state);
  return (
    <Panel title={messages.runningNow} headerExtra={<span className="chip run number">{steps.length}</span>} flush>
      <ul className="activities">
        {steps.slice(0, maxVisibleSteps).map((step) => (
          <StepActivity key={step.id} step={step} speed={state.speed} now={now} open={() => select({ step: step.id })} />
        ))}
        {steps.length === 0 && <li className="blank">{messages.noRunningSteps}</li>}
        {steps.length > maxVisibleSteps && <li className="blank">{messages.more(steps.length - maxVisibleSteps)}</li>}
      </ul>
    </Panel>
  );
}
