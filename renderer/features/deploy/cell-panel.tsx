import { Button, CloseButton } from '@mantine/core';
import { useEffect, useRef, useState } from 'react';
import { causesOf } from '../../../shared/problems/cause-of.ts';
import type { Problem } from '../../../shared/problems/problem.ts';
import { elapsed, stepsOf } from '../../../shared/operations/run/selectors.ts';
import type { StepState } from '../../../shared/operations/run/state.ts';
import { phaseWords } from '../../../shared/plan/phases.ts';
import { wordsOf } from '../../../shared/operations/step-kinds.ts';
import { deploy } from '../../locales/deploy.ts';
import { span } from '../../locales/format.ts';
import { useLanguage, useWords } from '../../locales/language.tsx';
import { shared } from '../../locales/shared.ts';
import type { Selected } from './selected.ts';
import { tone } from './step-tone.ts';
import { StepDoing } from './step-activity.tsx';
import { StepLog } from './step-log.tsx';
import { useReadable, type RunStore } from './use-run.ts';

/** The details of a cell: the steps of a phase on a host, and the output of the selected one. */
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
  readonly cell: Selected;
  readonly now: number;
  /** Whether to scroll to it: it was asked for, and may be below the edge of the window. */
  readonly reveal: boolean;
  readonly close: () => void;
}) {
  const words = useWords(deploy);
  const common = useWords(shared);
  const language = useLanguage();
  const state = useReadable(store);
  const steps = stepsOf(state, cell.phase, cell.host);
  const [chosen, setChosen] = useState<string | undefined>(undefined);
  const [maximised, setMaximised] = useState(false);
  const shown = steps.find(({ id }) => id === chosen) ?? telling(steps);
  const frame = useRef<HTMLElement>(null);
  useEffect(() => {
    if (reveal) frame.current?.scrollIntoView({ block: 'nearest' });
  }, [reveal]);
  return (
    <section
      ref={frame}
      className={maximised ? 'panel cell-panel maximised' : 'panel cell-panel'}
      aria-label={`${cell.host} ${phaseWords[cell.phase][language]}`}
    >
      <div className="title">
        <h2>
          <span className="mono">{cell.host}</span> · {phaseWords[cell.phase][language]}
        </h2>
        <span className="buttons">
          <Button size="compact-xs" variant="subtle" onClick={() => setMaximised(!maximised)}>
            {maximised ? words.restore : words.maximise}
          </Button>
          <CloseButton aria-label={common.close} onClick={close} />
        </span>
      </div>
      <div className={steps.length > 1 ? 'parts beside' : 'parts'}>
        <ul className="steps">
          {steps.map((step) => (
            <li key={step.id}>
              <button type="button" aria-pressed={step.id === shown?.id} onClick={() => setChosen(step.id)}>
                <span>{wordsOf(step.title, language)}</span>
                <span className={`chip ${tone[step.status]}`}>{words.status[step.status]}</span>
                <span className="number quiet">{step.startedAt === undefined ? '' : span(elapsed(step, now), language)}</span>
                {step.status === 'running' && <StepDoing step={step} speed={state.speed} now={now} />}
              </button>
            </li>
          ))}
        </ul>
        {shown !== undefined && (
          <StepLog
            key={shown.id}
            which={{ dir, run: state.run, step: shown.id }}
            live={shown.status === 'running'}
            telling={shown.problems.flatMap(saidWhy)}
          />
        )}
      </div>
    </section>
  );
}

/** The lines with known causes in a problem's evidence. */
const saidWhy = (problem: Problem): string[] =>
  causesOf(problem).flatMap(({ line }) => (problem.evidence?.includes(line) === true ? [line] : []));

/** The most interesting step: one that failed or is running, or the last one that changed something. */
const telling = (steps: readonly StepState[]): StepState | undefined =>
  steps.find(({ status }) => status === 'failed') ??
  steps.find(({ status }) => status === 'running') ??
  steps.findLast(({ status }) => status !== 'waiting') ??
  steps[0];
