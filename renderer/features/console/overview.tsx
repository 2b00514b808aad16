import { Button } from '@mantine/core';
import { type ClusterStatus, isHealthy, isWorking, meaningOf } from '../../../shared/cluster/status.ts';
import { clusterOperations, mayDo, operationOf, runTitles } from '../../../shared/operations/requests.ts';
import { drawnStatus } from '../../../shared/reports/topology/cluster.ts';
import { plain } from '../../../shared/spec/draft/lists.ts';
import { ClusterOverview } from '../../components/hand-over-tables.tsx';
import { Panel } from '../../components/panel.tsx';
import { ProblemList } from '../../components/problem-card.tsx';
import { Screen } from '../../components/screen.tsx';
import { StageChips } from '../../components/stage-chips.tsx';
import { SupportButton } from '../../components/support-button.tsx';
import { Topology } from '../../components/topology.tsx';
import { Unreached } from '../../components/unreached.tsx';
import { after } from '../../locales/after.ts';
import { consoleWords } from '../../locales/console.ts';
import { deploy } from '../../locales/deploy.ts';
import { useLanguage, useWords } from '../../locales/language.tsx';
import { offerOf } from '../../locales/operations.ts';
import { shell } from '../../locales/shell.ts';
import { statusWords } from '../../locales/status.ts';
import { hashOf } from '../../router/route.ts';
import { useCluster } from '../../store/use-cluster.tsx';
import { useLive } from '../../store/use-look.ts';
import { wasBegun } from '../../store/cluster.ts';
import { overviewPanels } from '../operations/registry.ts';
import { resultOf } from '../operations/run-display.ts';
import { ControlPlane } from './control-plane.tsx';
import { Findings } from './findings.tsx';
import { FlowButton } from './flow-button.tsx';
import { Gauges } from './gauges.tsx';
import { SkippedSteps } from './skipped-steps.tsx';
import { StatePanel } from './state-panel.tsx';
import { isExpected } from './tones.ts';

/** The overview page: the cluster's health and the recommended actions. The status is polled while the page is visible. */
export function Overview() {
  const { overview } = useWords(shell);
  const messages = useWords(after);
  const consoleLabels = useWords(consoleWords);
  const language = useLanguage();
  const summary = useCluster((state) => state.summary);
  const { dir, stage, stands: isDeployed, condition } = summary;
  const live = useLive();
  const status = live.seen?.status;
  const facts = (
    <ClusterOverview
      facts={[
        // a green "deployed" could contradict the observed state
        ...(isDeployed ? [] : [[messages.stage, <StageChips key="stage" of={summary} />] as const]),
        [messages.workspace, dir],
      ]}
    />
  );
  if (!wasBegun(summary))
    return (
      <Screen
        title={overview}
        lead={condition?.kind === 'deleted' ? resultOf({ operation: 'reset' }).note?.[language] : undefined}
        actions={
          <Button component="a" href={hashOf({ page: 'cluster', dir, step: stage === 'survey' ? 'survey' : 'package' })}>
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
      aside={
        <span className="buttons">
          {isDeployed && (
            <>
              <FlowButton disabled={status !== undefined && !mayRepair(status)} flow={() => ({ operation: 'repair' })}>
                {consoleLabels.repair}
              </FlowButton>
              <FlowButton
                disabled={status !== undefined && !mayDo(status.state.kind, 'back-up')}
                flow={(name) => ({ operation: 'back-up', name })}
              >
                {offerOf('back-up', language)}
              </FlowButton>
              <FlowButton disabled={isDown} flow={() => ({ operation: 'add-nodes' })}>
                {consoleLabels.add.offer}
              </FlowButton>
            </>
          )}
          <SupportButton />
        </span>
      }
    >
      <LatestRun status={status} />
      <ProblemList problems={live.problems} retry={live.again} />
      <StatePanel look={live} />
      {status !== undefined && <StatusPanels status={status} />}
      {facts}
    </Screen>
  );
}

const mayRepair = (status: ClusterStatus): boolean => mayDo(status.state.kind, 'repair') && meaningOf(status) !== 'shut-down';

/** A banner for a run that is in progress or did not finish. */
function LatestRun({ status }: { readonly status: ClusterStatus | undefined }) {
  const messages = useWords(statusWords);
  const runLabels = useWords(deploy);
  const language = useLanguage();
  const { dir, stage, run } = useCluster(({ summary }) => summary);
  if (run === undefined || stage === 'finished') return null;
  const { operation } = run;
  const restoresHealth = operation !== undefined && operationOf({ operation }).display?.restoresHealth;
  // its title would contradict the health below
  if (restoresHealth && stage !== 'running' && status && isHealthy(status)) return null;
  const { name, running, failed } = runTitles(run, language);
  const stoppedTitle = run.outcome === 'cancelled' ? runLabels.cancelled(name) : runLabels.interrupted(name);
  const runningTitle = run.paused === true ? runLabels.pausedTitle(name) : running;
  return (
    <div className={`banner ${stage === 'running' ? 'run' : 'warn'}`} role="status">
      <span>{stage === 'running' ? runningTitle : stage === 'failed' ? failed : stoppedTitle}</span>
      <Button size="xs" variant="default" component="a" href={hashOf({ page: 'cluster', dir, step: 'deploy' })}>
        {messages.toRun}
      </Button>
    </div>
  );
}

function StatusPanels({ status }: { readonly status: ClusterStatus }) {
  const messages = useWords(statusWords);
  const language = useLanguage();
  const { again: refresh, looking: isLoading } = useLive();
  const { name, stage } = useCluster(({ summary }) => summary);
  // the draft may have a change that is not applied
  const endpoint = useCluster(({ record, draft }) =>
    record
      ? `${record.spec.endpoint.address}:${record.spec.endpoint.port}`
      : `${plain(draft.endpoint.address)}:${plain(draft.endpoint.port) || '6443'}`,
  );
  const { kind } = status.state;
  const isShutDown = meaningOf(status) === 'shut-down';
  const findings = !isShutDown && <Findings findings={status.health?.findings ?? []} />;
  return (
    <>
      {!isHealthy(status) && findings}
      {kind !== 'absent' && <Gauges status={status} />}
      {isHealthy(status) && findings}
      {!isShutDown && <Unreached problems={status.problems} again={refresh} looking={isLoading} />}
      {!isShutDown && kind !== 'absent' && <ControlPlane status={status} />}
      {!isShutDown && (
        <Panel title={messages.topology}>
          <Topology cluster={drawnStatus(status, endpoint)} />
        </Panel>
      )}
      <SkippedSteps steps={status.skipped} />
      {isExpected(status) && stage !== 'running' && overviewPanels.map((OperationPanel, index) => <OperationPanel key={index} />)}
      {kind !== 'absent' && (
        <div className="buttons">
          {clusterOperations.map(
            ({ button, allowedIn }) =>
              button &&
              (button.shownIn ?? allowedIn).includes(kind) && (
                <FlowButton key={button.request.operation} flow={() => button.request}>
                  {offerOf(button.request.operation, language)}
                </FlowButton>
              ),
          )}
          {mayDo(kind, 'reset') && (
            <FlowButton variant="outline" flow={() => ({ operation: 'reset', cluster: name })}>
              {offerOf('reset', language)}
            </FlowButton>
          )}
        </div>
      )}
    </>
  );
}
