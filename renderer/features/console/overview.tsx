import { Button } from '@mantine/core';
import { type ClusterStatus, isHealthy, isWorking, deriveDisplayState } from '../../../shared/cluster/status.ts';
import { clusterOperations, isAllowedInState, operationOf, runTitles } from '../../../shared/operations/requests.ts';
import { topologyFromStatus } from '../../../shared/reports/topology/cluster.ts';
import { normalizeInput } from '../../../shared/spec/draft/normalize.ts';
import { ClusterOverview } from '../../components/handover-tables.tsx';
import { Panel } from '../../components/panel.tsx';
import { ProblemList } from '../../components/problem-card.tsx';
import { Screen } from '../../components/screen.tsx';
import { StageChips } from '../../components/stage-chips.tsx';
import { SupportButton } from '../../components/support-button.tsx';
import { Topology } from '../../components/topology.tsx';
import { UnreachableHosts } from '../../components/unreachable-hosts.tsx';
import { handoverMessages } from '../../locales/handover.ts';
import { consoleMessages } from '../../locales/console.ts';
import { runPageMessages } from '../../locales/run.ts';
import { useLanguage, useMessages } from '../../locales/language.tsx';
import { operationButtonLabel } from '../../locales/operations.ts';
import { shellMessages } from '../../locales/shell.ts';
import { statusPageMessages } from '../../locales/status.ts';
import { bundleStep, routeToHash } from '../../router/route.ts';
import { useCluster } from '../../store/use-cluster.tsx';
import { useLiveStatus } from '../../store/use-live-status.ts';
import { hasDeploymentStarted } from '../../store/cluster.ts';
import { TerminalButton } from '../diagnostics/terminal-button.tsx';
import { WorkloadBanner } from '../diagnostics/workload-banner.tsx';
import { overviewPanels } from '../operations/registry.ts';
import { runResultDisplay } from '../operations/run-display.ts';
import { ControlPlane } from './control-plane.tsx';
import { Findings } from './findings.tsx';
import { OperationButton } from './operation-button.tsx';
import { Gauges } from './gauges.tsx';
import { SkippedSteps } from './skipped-steps.tsx';
import { StatePanel } from './state-panel.tsx';
import { isExpectedToRun } from './tones.ts';

/** The overview page: the cluster's health and the recommended actions. The status is polled while the page is visible. */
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
  const isDown = status !== undefined && !isWorking(status.state);
  return (
    <Screen
      title={overview}
      headerExtra={
        <span className="buttons">
          {isDeployed && (
            <>
              <OperationButton
                disabled={status !== undefined && !mayRepair(status)}
                buildRequest={() => ({ operation: 'repair' })}
              >
                {consoleLabels.repair}
              </OperationButton>
              <OperationButton
                disabled={status !== undefined && !isAllowedInState(status.state.kind, 'back-up')}
                buildRequest={(name) => ({ operation: 'back-up', name })}
              >
                {operationButtonLabel('back-up', language)}
              </OperationButton>
              <OperationButton disabled={isDown} buildRequest={() => ({ operation: 'add-nodes' })}>
                {consoleLabels.add.openDialogButton}
              </OperationButton>
              <TerminalButton />
              {/* address change: hidden if healthy, but shown before the first status, which unreachable hosts delay */}
              {(status === undefined || !isHealthy(status)) && (
                <OperationButton buildRequest={() => ({ operation: 'move' })}>{consoleLabels.move}</OperationButton>
              )}
            </>
          )}
          <SupportButton />
        </span>
      }
    >
      <LatestRun status={status} />
      <ProblemList problems={live.problems} retry={live.refresh} />
      <StatePanel live={live} />
      {status !== undefined && <StatusPanels status={status} />}
      {facts}
    </Screen>
  );
}

const mayRepair = (status: ClusterStatus): boolean =>
  isAllowedInState(status.state.kind, 'repair') && deriveDisplayState(status) !== 'shut-down';

/** A banner for a run that is in progress or did not finish. */
function LatestRun({ status }: { readonly status: ClusterStatus | undefined }) {
  const messages = useMessages(statusPageMessages);
  const runLabels = useMessages(runPageMessages);
  const language = useLanguage();
  const { dir, stage, run } = useCluster(({ summary }) => summary);
  if (run === undefined || stage === 'finished') return null;
  const { operation } = run;
  const restoresHealth = operation !== undefined && operationOf({ operation }).display?.restoresHealth;
  // hide the failure of a run that was to restore health, if the cluster is healthy by now
  if (restoresHealth && stage !== 'running' && status && isHealthy(status)) return null;
  const { name, running, failed } = runTitles(run, language);
  const stoppedTitle = run.outcome === 'cancelled' ? runLabels.cancelled(name) : runLabels.interrupted(name);
  const runningTitle = run.paused === true ? runLabels.pausedTitle(name) : running;
  return (
    <div className={`banner ${stage === 'running' ? 'run' : 'warn'}`} role="status">
      <span>{stage === 'running' ? runningTitle : stage === 'failed' ? failed : stoppedTitle}</span>
      <Button size="xs" variant="default" component="a" href={routeToHash({ page: 'cluster', dir, step: 'deploy' })}>
        {messages.toRun}
      </Button>
    </div>
  );
}

function StatusPanels({ status }: { readonly status: ClusterStatus }) {
  const messages = useMessages(statusPageMessages);
  const language = useLanguage();
  const { refresh, isLoading } = useLiveStatus();
  const { name, stage } = useCluster(({ summary }) => summary);
  // prefer the last applied spec: the draft may have unapplied edits
  const endpoint = useCluster(({ record, draft }) =>
    record
      ? `${record.spec.endpoint.address}:${record.spec.endpoint.port}`
      : `${normalizeInput(draft.endpoint.address)}:${normalizeInput(draft.endpoint.port) || '6443'}`,
  );
  // 'absent' means that no host has any part of the cluster
  const { kind } = status.state;
  const isShutDown = deriveDisplayState(status) === 'shut-down';
  // the first finding of a cluster that is shut down only says so; any others say why it does not start
  const healthFindings = (status.health?.findings ?? []).filter(
    ({ problem }) => !isShutDown || problem.code !== 'health.cluster-state',
  );
  const findingsPanel = (!isShutDown || healthFindings.length > 0) && <Findings findings={healthFindings} />;
  return (
    <>
      {isExpectedToRun(status) && <WorkloadBanner status={status} />}
      {!isHealthy(status) && findingsPanel}
      {kind !== 'absent' && <Gauges status={status} />}
      {isHealthy(status) && findingsPanel}
      {!isShutDown && <UnreachableHosts problems={status.problems} onRetry={refresh} isRetrying={isLoading} />}
      {!isShutDown && kind !== 'absent' && <ControlPlane status={status} />}
      {!isShutDown && (
        <Panel title={messages.topology}>
          <Topology cluster={topologyFromStatus(status, endpoint)} />
        </Panel>
      )}
      <SkippedSteps steps={status.skipped} />
      {isExpectedToRun(status) &&
        stage !== 'running' &&
        overviewPanels.map((OperationPanel, index) => <OperationPanel key={index} />)}
      {kind !== 'absent' && (
        <div className="buttons">
          {clusterOperations.map(
            ({ button, allowedIn }) =>
              button &&
              (button.shownIn ?? allowedIn).includes(kind) && (
                <OperationButton key={button.request.operation} buildRequest={() => button.request}>
                  {operationButtonLabel(button.request.operation, language)}
                </OperationButton>
              ),
          )}
          {isAllowedInState(kind, 'reset') && (
            <OperationButton variant="outline" buildRequest={() => ({ operation: 'reset', cluster: name })}>
              {operationButtonLabel('reset', language)}
            </OperationButton>
          )}
        </div>
      )}
    </>
  );
}
