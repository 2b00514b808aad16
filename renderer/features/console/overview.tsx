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
import { wasBegun } from '../../store/was-begun.ts';
import { overviewPanels } from '../operations/registry.ts';
import { resultOf } from '../operations/run-display.ts';
import { ControlPlane } from './control-plane.tsx';
import { Findings } from './findings.tsx';
import { FlowButton } from './flow-button.tsx';
import { Gauges } from './gauges.tsx';
import { SkippedSteps } from './skipped-steps.tsx';
import { StatePanel } from './state-panel.tsx';
import { isExpected } from './tones.ts';

/** The first page of a cluster: whether it is well, and what needs doing. It follows the cluster while it can be seen. */
export function Overview() {
  const { overview } = useWords(shell);
  const words = useWords(after);
  const named = useWords(consoleWords);
  const language = useLanguage();
  const summary = useCluster((state) => state.summary);
  const { dir, stage, stands, condition } = summary;
  const look = useLive();
  const status = look.seen?.status;
  const facts = (
    <ClusterOverview
      facts={[
        // a green "deployed" would contradict the state that was seen
        ...(stands ? [] : [[words.stage, <StageChips key="stage" of={summary} />] as const]),
        [words.workspace, dir],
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
            {named.toWizard}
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
          {stands && (
            <>
              <FlowButton disabled={status !== undefined && !mayRepair(status)} flow={() => ({ operation: 'repair' })}>
                {named.repair}
              </FlowButton>
              <FlowButton
                disabled={status !== undefined && !mayDo(status.state.kind, 'back-up')}
                flow={(name) => ({ operation: 'back-up', name })}
              >
                {offerOf('back-up', language)}
              </FlowButton>
              <FlowButton disabled={isDown} flow={() => ({ operation: 'add-nodes' })}>
                {named.add.offer}
              </FlowButton>
            </>
          )}
          <SupportButton />
        </span>
      }
    >
      <LatestRun status={status} />
      <ProblemList problems={look.problems} retry={look.again} />
      <StatePanel look={look} />
      {status !== undefined && <Parts status={status} />}
      {facts}
    </Screen>
  );
}

const mayRepair = (status: ClusterStatus): boolean => mayDo(status.state.kind, 'repair') && meaningOf(status) !== 'shut-down';

/** A run that is in progress, or did not come to its end. */
function LatestRun({ status }: { readonly status: ClusterStatus | undefined }) {
  const words = useWords(statusWords);
  const told = useWords(deploy);
  const language = useLanguage();
  const { dir, stage, run } = useCluster(({ summary }) => summary);
  if (run === undefined || stage === 'finished') return null;
  const { operation } = run;
  const restoresHealth = operation !== undefined && operationOf({ operation }).display?.restoresHealth;
  // its title would contradict the health below
  if (restoresHealth && stage !== 'running' && status && isHealthy(status)) return null;
  const { name, running, failed } = runTitles(run, language);
  const stopped = run.outcome === 'cancelled' ? told.cancelled(name) : told.interrupted(name);
  const going = run.paused === true ? told.pausedTitle(name) : running;
  return (
    <div className={`banner ${stage === 'running' ? 'run' : 'warn'}`} role="status">
      <span>{stage === 'running' ? going : stage === 'failed' ? failed : stopped}</span>
      <Button size="xs" variant="default" component="a" href={hashOf({ page: 'cluster', dir, step: 'deploy' })}>
        {words.toRun}
      </Button>
    </div>
  );
}

function Parts({ status }: { readonly status: ClusterStatus }) {
  const words = useWords(statusWords);
  const language = useLanguage();
  const { again, looking } = useLive();
  const { name, stage } = useCluster(({ summary }) => summary);
  // the draft may have a change that is not applied
  const endpoint = useCluster(({ record, draft }) =>
    record
      ? `${record.spec.endpoint.address}:${record.spec.endpoint.port}`
      : `${plain(draft.endpoint.address)}:${plain(draft.endpoint.port) || '6443'}`,
  );
  const { kind } = status.state;
  const isOff = meaningOf(status) === 'shut-down';
  const findings = !isOff && <Findings findings={status.health?.findings ?? []} />;
  return (
    <>
      {!isHealthy(status) && findings}
      {kind !== 'absent' && <Gauges status={status} />}
      {isHealthy(status) && findings}
      {!isOff && <Unreached problems={status.problems} again={again} looking={looking} />}
      {!isOff && kind !== 'absent' && <ControlPlane status={status} />}
      {!isOff && (
        <Panel title={words.topology}>
          <Topology cluster={drawnStatus(status, endpoint)} />
        </Panel>
      )}
      <SkippedSteps steps={status.skipped} />
      {isExpected(status) && stage !== 'running' && overviewPanels.map((OperationPanel, at) => <OperationPanel key={at} />)}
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
