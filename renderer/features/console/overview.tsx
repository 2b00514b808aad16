import { Button } from '@mantine/core';
import { Suspense } from 'react';
import { type ClusterStatus, deriveDisplayState } from '../../../shared/cluster/status.ts';
import { ClusterOverview } from '../../components/handover-tables.tsx';
import { Panel } from '../../components/panel.tsx';
import { ProblemList } from '../../components/problem-card.tsx';
import { Screen } from '../../components/screen.tsx';
import { StageChips } from '../../components/stage-chips.tsx';
import { EmptyState, Loading } from '../../components/states.tsx';
import { UnreachableHosts } from '../../components/unreachable-hosts.tsx';
import { handoverMessages } from '../../locales/handover.ts';
import { consoleMessages } from '../../locales/console.ts';
import { useLanguage, useMessages } from '../../locales/language.tsx';
import { overviewMessages } from '../../locales/overview.ts';
import { shellMessages } from '../../locales/shell.ts';
import { statusPageMessages } from '../../locales/status.ts';
import { bundleStep, routeToHash } from '../../router/route.ts';
import { hasPending } from '../../store/pending.ts';
import { useCluster } from '../../store/use-cluster.tsx';
import { useIsOutdated, useLiveStatus } from '../../store/use-live-status.ts';
import { hasDeploymentStarted } from '../../store/cluster.ts';
import { AdoptionPanel } from '../adopt/panels.tsx';
import { TerminalButton } from '../diagnostics/terminal-button.tsx';
import { useWorkloadSummary } from '../diagnostics/workload-summary.ts';
import { overviewPanels, statusPanels } from '../operations/registry.ts';
import { runResultDisplay } from '../operations/run-display.ts';
import { ActionsMenu } from './actions-menu.tsx';
import { ClusterMap } from './cluster-map.tsx';
import { ControlPlane } from './control-plane.tsx';
import { Findings } from './findings.tsx';
import { Gauges } from './gauges.tsx';
import { StepButton, StepReason } from './next-step.tsx';
import { chooseNextSteps, type NextStep } from './next-steps.ts';
import { SkippedSteps } from './skipped-steps.tsx';
import { StatePanel } from './state-panel.tsx';
import { isExpectedToRun } from './tones.ts';
import { RefreshButton, Verdict } from './verdict.tsx';

/** The overview page: a picture of the cluster, its health and the next thing to do. The status is polled while the page is visible. */
export function Overview() {
  const { overview } = useMessages(shellMessages);
  const messages = useMessages(handoverMessages);
  const consoleLabels = useMessages(consoleMessages);
  const language = useLanguage();
  const summary = useCluster((state) => state.summary);
  const { dir, stage, stands: isDeployed, condition } = summary;
  const live = useLiveStatus();
  const status = live.snapshot?.status;
  const facts = (
    <ClusterOverview
      facts={[
        // a green "deployed" could contradict the observed state
        ...(isDeployed ? [] : [[messages.stage, <StageChips key="stage" cluster={summary} />] as const]),
        [messages.workspace, dir],
      ]}
    />
  );
  // link back to the wizard: to its `survey` step (probing hosts before there is a bundle), or else to its bundle step
  if (!hasDeploymentStarted(summary))
    return (
      <Screen
        title={overview}
        lead={condition?.kind === 'deleted' ? runResultDisplay({ operation: 'reset' }).note?.[language] : undefined}
        actions={
          <Button component="a" href={routeToHash({ page: 'cluster', dir, step: stage === 'survey' ? 'survey' : bundleStep })}>
            {consoleLabels.toWizard}
          </Button>
        }
      >
        {facts}
      </Screen>
    );
  return (
    <Screen
      title={overview}
      headerExtra={
        <span className="buttons">
          <RefreshButton />
          {isDeployed && <TerminalButton />}
          <ActionsMenu status={status} />
        </span>
      }
    >
      <ProblemList problems={live.problems} retry={live.refresh} />
      <FirstScreen status={status} />
      {status !== undefined && <Details status={status} />}
      <ProblemList problems={status?.localProblems ?? []} />
      {summary.adopted && <AdoptionPanel />}
      {facts}
    </Screen>
  );
}

/** The verdict with the next step, the map, the state and the figures. */
function FirstScreen({ status }: { readonly status: ClusterStatus | undefined }) {
  const messages = useMessages(statusPageMessages);
  const { checkingWorkloads, workloadsUnknown } = useMessages(overviewMessages);
  const { isLoading, problems } = useLiveStatus();
  const isStale = useIsOutdated();
  const { stage, run } = useCluster(({ summary }) => summary);
  const shouldRun = status !== undefined && isExpectedToRun(status);
  const workloads = useWorkloadSummary(shouldRun ? status : undefined);
  const [first, ...later] = chooseNextSteps({
    stage,
    run,
    status: isStale ? undefined : status,
    hasPendingChanges: useCluster(hasPending),
    hasFailingWorkloads: workloads.state === 'failing',
  });
  const hasFailed = problems.length > 0;
  // what is said if there is no step
  const chooseHint = (): string => {
    if (isStale || status === undefined) return hasFailed ? messages.fixFirst : messages.stale;
    const state = deriveDisplayState(status);
    if (state !== 'running' || workloads.state === 'ready') return messages.stateExplanations[state][1];
    return workloads.state === 'loading' ? checkingWorkloads : workloadsUnknown;
  };
  const verdict = <Verdict step={first} isStale={isStale} hint={chooseHint()} />;
  if (status === undefined)
    return (
      <>
        {verdict}
        <Panel>
          {isLoading ? (
            <Loading label={messages.loading} />
          ) : (
            <EmptyState title={messages.notChecked} lead={hasFailed ? messages.fixFirst : messages.notCheckedLead} />
          )}
        </Panel>
      </>
    );
  return (
    <div className="overview seen-state">
      {isStale && (hasFailed || first) && <p className="banner warn">{hasFailed ? messages.lastSeen : messages.stale}</p>}
      {verdict}
      <ClusterMap status={status} isStale={isStale} />
      <div className="beside">
        <StatePanel status={status} />
        <LaterSteps steps={later} />
      </div>
      {/* 'absent' means that no host has any part of the cluster */}
      {status.state.kind !== 'absent' && <Gauges status={status} workloads={shouldRun ? workloads : undefined} />}
    </div>
  );
}

function LaterSteps({ steps }: { readonly steps: readonly NextStep[] }) {
  const { later } = useMessages(overviewMessages);
  if (steps.length === 0) return null;
  return (
    <Panel title={later}>
      <ul className="to-do">
        {steps.map((step, index) => (
          <li key={`${step.kind} ${index}`}>
            <StepReason step={step} />{' '}
            <span className="buttons">
              <StepButton step={step} variant="default" />
            </span>
          </li>
        ))}
      </ul>
    </Panel>
  );
}

function Details({ status }: { readonly status: ClusterStatus }) {
  const { refresh, isLoading } = useLiveStatus();
  const stage = useCluster(({ summary }) => summary.stage);
  const isShutDown = deriveDisplayState(status) === 'shut-down';
  // the first finding of a cluster that is shut down only says so; any others say why it does not start
  const findings = (status.health?.findings ?? []).filter(
    ({ problem }) => !isShutDown || problem.code !== 'health.cluster-state',
  );
  return (
    <>
      {status.applications?.length
        ? statusPanels.map((StatusPanel, index) => (
            <Suspense key={index}>
              <StatusPanel />
            </Suspense>
          ))
        : null}
      <Findings findings={findings} />
      {!isShutDown && <UnreachableHosts problems={status.problems} onRetry={refresh} isRetrying={isLoading} />}
      {!isShutDown && status.state.kind !== 'absent' && <ControlPlane status={status} />}
      <SkippedSteps steps={status.skipped} />
      {isExpectedToRun(status) &&
        !status.adopted &&
        stage !== 'running' &&
        overviewPanels.map((OperationPanel, index) => <OperationPanel key={index} />)}
    </>
  );
}
