import { Button, CloseButton } from '@mantine/core';
import { useEffect, useRef, useState } from 'react';
import { findProblemCauses } from '../../../shared/problems/find-causes.ts';
import type { Problem } from '../../../shared/problems/problem.ts';
import { gridOf, positionOf, stepsAt } from '../../../shared/operations/run/grid.ts';
import { concernedHost, elapsed } from '../../../shared/operations/run/selectors.ts';
import type { StepState } from '../../../shared/operations/run/state.ts';
import { stepLabel } from '../../../shared/operations/step-kinds.ts';
import { runPageMessages } from '../../locales/run.ts';
import { formatTimeSpan } from '../../locales/format.ts';
import { useLanguage, useMessages } from '../../locales/language.tsx';
import { commonMessages } from '../../locales/shared.ts';
import { columnLabel } from './column-label.ts';
import { useThrottledRun, type SelectedCell, type RunStore } from './use-run.ts';
import { stepTones, StepProgress } from './step-activity.tsx';
import { StepLog } from './step-log.tsx';

/** The details of a cell in a run's matrix: its steps, and the output of the selected step. */
export function CellPanel({
  dir,
  store,
  cell,
  now,
  reveal,
  close,
}: {
  readonly dir: string;
  readonly store: RunStore;
  readonly cell: SelectedCell;
  readonly now: number;
  /** Whether to scroll the panel into view: the user selected it, and it may be below the viewport. */
  readonly reveal: boolean;
  readonly close: () => void;
}) {
  const messages = useMessages(runPageMessages);
  const common = useMessages(commonMessages);
  const language = useLanguage();
  const state = useThrottledRun(store);
  const position = positionOf(state, cell.step);
  const steps = position ? stepsAt(state, position) : [];
  const label = columnLabel(gridOf(state).columns[position?.column ?? -1], language);
  const [selectedId, setSelectedId] = useState(cell.isExact && cell.step);
  const [maximised, setMaximised] = useState(false);
  const selectedStep = steps.find(({ id }) => id === selectedId) ?? defaultStep(steps);
  const host = (selectedStep && concernedHost(selectedStep)) ?? state.cluster;
  const panelRef = useRef<HTMLElement>(null);
  useEffect(() => {
    if (reveal) panelRef.current?.scrollIntoView({ block: 'nearest' });
  }, [reveal]);
  return (
    <section
      ref={panelRef}
      className={maximised ? 'panel cell-panel maximised' : 'panel cell-panel'}
      aria-label={`${host} ${label}`}
    >
      <div className="title">
        <h2>
          <span className="mono">{host}</span> · {label}
        </h2>
        <span className="buttons">
          <Button size="compact-xs" variant="subtle" onClick={() => setMaximised(!maximised)}>
            {maximised ? messages.restore : messages.maximise}
          </Button>
          <CloseButton aria-label={common.close} onClick={close} />
        </span>
      </div>
      <div className={steps.length > 1 ? 'parts beside' : 'parts'}>
        <ul className="steps">
          {steps.map((step) => (
            <li key={step.id}>
              <button type="button" aria-pressed={step.id === selectedStep?.id} onClick={() => setSelectedId(step.id)}>
                <span>{stepLabel(step.title, language)}</span>
                <span className={`chip ${stepTones[step.status]}`}>{messages.status[step.status]}</span>
                <span className="number quiet">
                  {step.startedAt === undefined ? '' : formatTimeSpan(elapsed(step, now), language)}
                </span>
                {step.status === 'running' && <StepProgress step={step} speed={state.speed} now={now} />}
              </button>
            </li>
          ))}
        </ul>
        {selectedStep !== undefined && (
          <StepLog
            key={selectedStep.id}
            source={{ dir, run: state.run, step: selectedStep.id }}
            live={selectedStep.status === 'running'}
            causeLines={selectedStep.problems.flatMap(findCauseLines)}
          />
        )}
      </div>
    </section>
  );
}

/** The lines of a problem's captured output (`evidence`) that match a known cause. */
const findCauseLines = (problem: Problem): string[] =>
  findProblemCauses(problem).flatMap(({ line }) => (problem.evidence?.includes(line) === true ? [line] : []));

/** The step to show by default: a failed or running one, or else the last one that started. */
const defaultStep = (steps: readonly StepState[]): StepState | undefined =>
  steps.find(({ status }) => status === 'failed') ??
  steps.find(({ status }) => status === 'running') ??
  steps.findLast(({ status }) => status !== 'waiting') ??
  steps[0];
