import { Button, SegmentedControl, TextInput } from '@mantine/core';
import { useEffect, useMemo, useState } from 'react';
import { useStore } from 'zustand';
import { useShallow } from 'zustand/react/shallow';
import { operationOf, runTitles } from '../../../shared/operations/requests.ts';
import { skippedSteps } from '../../../shared/operations/run/selectors.ts';
import { wordsOf } from '../../../shared/operations/step-kinds.ts';
import { useAction } from '../../api/use-action.ts';
import { isLost } from '../../api/use-stream.ts';
import { EngineLost } from '../../components/engine-lost.tsx';
import { ProblemList } from '../../components/problem-card.tsx';
import { Screen } from '../../components/screen.tsx';
import { Loading } from '../../components/states.tsx';
import { deploy } from '../../locales/deploy.ts';
import { moment } from '../../locales/format.ts';
import { useLanguage, useWords } from '../../locales/language.tsx';
import { shell } from '../../locales/shell.ts';
import { steps as stepWords } from '../../locales/steps.ts';
import { hashOf } from '../../router/route.ts';
import { useCluster, useClusterStore } from '../../store/use-cluster.tsx';
import { wasChanged } from '../../store/was-changed.ts';
import { CancelRun } from './cancel-run.tsx';
import { CellPanel } from './cell-panel.tsx';
import { Matrix } from './matrix.tsx';
import type { Selected } from './selected.ts';
import { RunDrawing } from './run-drawing.tsx';
import { RunProblems } from './run-problems.tsx';
import { RunSummary } from './run-summary.tsx';
import { RunTimeline } from './run-timeline.tsx';
import { RunningNow } from './running-now.tsx';
import { TimeLimits } from './time-limits.tsx';
import { useNow } from '../../components/use-now.ts';
import { type RunStore, useRun } from './use-run.ts';
import { useWakeLock } from './use-wake-lock.ts';
import type { Input } from '../../../shared/contract/engine-api.ts';
import { operationWords } from '../../locales/operations.ts';
import { ConfirmResume } from './confirm-resume.tsx';
import { availabilityLines } from '../../../shared/operations/run/availability.ts';
import { useCall } from '../../api/use-call.ts';
import { NextStep, ResultNote } from './run-result.tsx';
import { runExtensions } from '../operations/registry.ts';
import { inferOperation } from '../operations/run-display.ts';

/**
 * With at most this many hosts there is space below the matrix for running steps and output; with more the matrix uses the whole
 * height.
 */
const few = 12;

/**
 * A run: its progress, the matrix, running steps and what they wait for, problems and how to continue. A run that is not the
 * latest is shown as it was recorded, without actions.
 */
export function Run({ dir, run }: { readonly dir: string; readonly run: string }) {
  const words = useWords(deploy);
  const before = useWords(stepWords).doing;
  const language = useLanguage();
  const store = useClusterStore();
  const stage = useCluster((known) => known.summary.stage);
  const isLatest = useCluster((known) => known.summary.run?.id === run);
  const { store: live, paused, doing, stream } = useRun(dir, run);
  const status = useStore(live, (state) => state.status);
  const problems = useStore(live, (state) => state.problems);
  const total = useStore(live, (state) => state.steps.length);
  const startedAt = useStore(live, (state) => state.startedAt);
  const firstStep = useStore(live, ({ steps: [first] }) => first?.title);
  const latest = useCluster((known) => known.summary.run);
  const [history] = useCall(`${dir} ${run} ${String(isLatest)}`, async (engine, signal) =>
    isLatest ? [] : engine['runs.list']({ dir }, signal),
  );
  const named = isLatest ? latest : history.state === 'answered' ? history.answer.find(({ id }) => id === run) : undefined;
  const operation = named?.operation ?? inferOperation(firstStep);
  const hosts = useStore(live, (state) => state.hosts.length);
  const skipped = useStore(live, (state) => state.counts.skipped);
  const availability = useStore(live, (state) => state.availability);
  const { Result, measurements, SuccessActions, FailureActions, restart } = runExtensions[operation] ?? {};
  const measured = [
    ...availabilityLines(availability ?? [], language),
    ...useStore(
      live,
      useShallow((state) => measurements?.(state, language) ?? []),
    ),
  ];
  // null if it was closed; undefined if nothing was selected, so that a failed cell is shown
  const [chosen, choose] = useState<Selected | null | undefined>(undefined);
  const [timeoutFactor, setTimeoutFactor] = useState(1);
  const { skipBackup } = useWords(operationWords);
  const { lost: lostTitle } = useWords(shell);
  const [filter, setFilter] = useState('');
  const [view, setView] = useState<'matrix' | 'drawing' | 'timeline'>('matrix');
  const over = stream.state === 'ended';
  const lost = isLost(stream);
  const unfinished = status === 'running' || status === 'not-started';
  const goesOn = stream.state === 'open' && unfinished;
  const ticking = useNow(goesOn);
  const heard = useStore(live, (state) => (goesOn ? 0 : state.at));
  // the duration of an interrupted run ends with its latest event
  const now = goesOn ? ticking : heard;
  useWakeLock(goesOn);
  useEffect(() => {
    // The end of the run changes the cluster's state. That is not needed if the cluster was closed or the engine is lost.
    if (over)
      store
        .getState()
        .catchUp()
        .catch(() => undefined);
    if (lost) store.getState().lose();
  }, [over, lost, store]);

  const control = useAction(async (engine, signal, what: 'runs.pause' | 'runs.continue' | 'runs.cancel') => {
    await engine[what]({ dir, run }, signal);
  });
  const [asked, setAsked] = useState<Resuming>({});
  const resume = useAction(async (engine, _signal, skip: readonly string[], more: Resuming = {}) => {
    const input = { ...(skip.length > 0 && { skip: [...skip] }), ...more };
    setAsked(input);
    // the run must continue even if the operator opens another screen meanwhile
    const untilDone = new AbortController().signal;
    const limits = timeoutFactor > 1 && { timeoutFactor };
    if (restart) await restart(engine, { dir, ...limits }, untilDone);
    else await engine['runs.resume']({ dir, ...limits, ...input }, untilDone);
    await store.getState().refresh();
  });
  const interrupted = over && unfinished;
  const isOpen = isLatest && !lost && !goesOn && stage !== 'finished' && status !== 'success';
  const canResume = isOpen && (operationOf({ operation }).resumable !== 'never' || restart !== undefined);
  const summary = useCluster((known) => known.summary);
  const draft = useCluster((known) => known.draft);
  const bundle = useCluster((known) => known.bundle);
  const changed = useMemo(() => canResume && wasChanged({ draft, bundle, summary }), [canResume, draft, bundle, summary]);
  const { name, ...own } = runTitles({ ...named, operation }, language);
  const titles = { 'not-started': words.gettingReady, cancelled: words.cancelled(name), ...own };
  const isNamed = isLatest || history.state === 'answered';
  const going = paused && goesOn ? words.pausedTitle(name) : titles[isNamed ? status : 'not-started'];
  const title = lost ? lostTitle : interrupted ? words.interrupted(name) : going;
  const leads = [
    goesOn && !paused ? (problems.length > 0 ? words.failingLead : words.lead) : '',
    canResume && interrupted ? words.interruptedLead : '',
    canResume && status === 'cancelled' ? words.cancelledLead : '',
    changed ? words.changedLead : '',
    isLatest || startedAt === undefined ? '' : words.past(moment(startedAt, language)),
    skipped > 0 && status === 'success' ? words.skippedLead(namesOf(live, language)) : '',
  ].filter((lead) => lead !== '');
  const selected = chosen === undefined ? failedCell(live) : (chosen ?? undefined);

  const confirm = { page: 'cluster', dir, step: 'confirm' } as const;
  const cards = problems.length > 0 && !lost && (
    <RunProblems
      store={live}
      problems={problems}
      resume={canResume ? resume.run : undefined}
      resuming={resume.busy}
      review={changed ? confirm : undefined}
      limits={<TimeLimits factor={timeoutFactor} choose={setTimeoutFactor} />}
    />
  );
  const panel =
    selected !== undefined ? (
      <CellPanel
        key={`${selected.host} ${selected.phase}`}
        dir={dir}
        store={live}
        cell={selected}
        now={now}
        reveal={chosen !== undefined}
        close={() => choose(null)}
      />
    ) : (
      goesOn && <RunningNow store={live} now={now} select={choose} />
    );
  const isFew = hosts <= few;

  return (
    <Screen
      takes="window"
      title={title}
      lead={leads.length > 0 && !lost ? leads.join(' ') : undefined}
      why={paused && goesOn ? words.paused : undefined}
      actions={actions()}
    >
      {lost && <EngineLost at={live.getState().at} />}
      <ProblemList
        problems={lost ? [] : [...control.problems, ...resume.problems, ...(stream.state === 'failed' ? stream.problems : [])]}
      />
      {resume.problems.some(({ code }) => code.endsWith('.not-named')) && (
        <ConfirmResume busy={resume.busy} resume={(typed) => resume.run([], { ...asked, confirm: typed })} />
      )}
      {canResume && problems.some(({ code }) => code === 'backup.required') && (
        <div className="buttons">
          <Button variant="default" loading={resume.busy} onClick={() => resume.run([], { skipBackup: true })}>
            {skipBackup}
          </Button>
        </div>
      )}
      {total === 0 && goesOn && <Loading what={doing === undefined ? title : `${before[doing]}…`} />}
      {total > 0 && <RunSummary store={live} title={title} now={now} over={!goesOn} goesOn={goesOn && !paused} />}
      {status === 'success' && over && named && (
        <>
          {Result && <Result run={named} />}
          {isLatest && <ResultNote run={{ ...named, operation }} />}
        </>
      )}
      {cards}
      {measured.length > 0 && (
        <ul>
          {measured.map((line) => (
            <li key={line}>{line}</li>
          ))}
        </ul>
      )}
      {total > 0 && (
        <div className={['run-view', isFew ? 'few' : '', !goesOn && status !== 'success' ? 'cut-off' : ''].join(' ')}>
          <div className="left">
            <div className="matrix-tools">
              {!isFew && view === 'matrix' && (
                <TextInput
                  size="xs"
                  aria-label={words.filter}
                  placeholder={words.filter}
                  value={filter}
                  onChange={(event) => setFilter(event.currentTarget.value.trim())}
                />
              )}
              {view === 'matrix' && <small className="quiet">{words.matrixHint}</small>}
              <SegmentedControl
                size="xs"
                aria-label={words.view}
                value={view}
                onChange={setView}
                data={[
                  { value: 'matrix', label: words.asMatrix },
                  { value: 'drawing', label: words.asDrawing },
                  { value: 'timeline', label: words.asTimeline },
                ]}
              />
            </div>
            {view === 'matrix' && <Matrix store={live} filter={filter} now={now} selected={selected} select={choose} />}
            {view === 'drawing' && <RunDrawing store={live} />}
            {view === 'timeline' && <RunTimeline store={live} now={now} over={!goesOn} />}
          </div>
          {panel}
        </div>
      )}
    </Screen>
  );

  function actions() {
    if (lost) return undefined;
    if (goesOn)
      return (
        <>
          <CancelRun cancel={() => control.run('runs.cancel')} />
          <Button
            variant={paused ? 'filled' : 'default'}
            loading={control.busy}
            onClick={() => control.run(paused ? 'runs.continue' : 'runs.pause')}
          >
            {paused ? words.continue : words.pause}
          </Button>
        </>
      );
    if (!isLatest)
      return (
        <Button variant="default" component="a" href={hashOf({ page: 'cluster', dir, step: 'history' })}>
          {words.toHistory}
        </Button>
      );
    // the next run of a replacement may be about to appear
    if (status === 'success' && stage === 'running') return undefined;
    if (status === 'success') return SuccessActions ? <SuccessActions /> : <NextStep run={{ ...named, operation }} />;
    if (FailureActions) return <FailureActions />;
    // the problem's card has the button already
    if (!canResume || problems.length > 0) return undefined;
    if (changed)
      return (
        <Button component="a" href={hashOf(confirm)}>
          {words.review}
        </Button>
      );
    return (
      <Button loading={resume.busy} onClick={() => resume.run([])}>
        {words.resume}
      </Button>
    );
  }
}

type Resuming = Pick<Input<'runs.resume'>, 'skip' | 'confirm' | 'skipBackup'>;

/** The cell of the first failed step. */
function failedCell(store: RunStore): Selected | undefined {
  const { counts, steps } = store.getState();
  return counts.failed === 0 ? undefined : [...steps].find(({ status }) => status === 'failed');
}

const namesOf = (store: RunStore, language: 'en' | 'zh'): string =>
  skippedSteps(store.getState())
    .map(({ title, host }) => `${wordsOf(title, language)} (${host})`)
    .join(language === 'zh' ? '、' : ', ');
