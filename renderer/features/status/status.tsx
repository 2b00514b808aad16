import { Button } from '@mantine/core';
import { useState } from 'react';
import { type ClusterStatus, etcdWarnings } from '../../../shared/cluster/status.ts';
import { plain } from '../../../shared/spec/draft/lists.ts';
import { nameAt } from '../../../shared/operations/backup/backup.ts';
import { clusterOperations, mayDo, type OperationRequest } from '../../../shared/operations/requests.ts';
import { drawnStatus } from '../../../shared/reports/topology/cluster.ts';
import { ProblemCard, ProblemList } from '../../components/problem-card.tsx';
import { Panel } from '../../components/panel.tsx';
import { Screen } from '../../components/screen.tsx';
import { Blank } from '../../components/states.tsx';
import { Topology } from '../../components/topology.tsx';
import { useLanguage, useWords } from '../../locales/language.tsx';
import { shell } from '../../locales/shell.ts';
import { offerOf } from '../../locales/operations.ts';
import { statusWords } from '../../locales/status.ts';
import { hashOf } from '../../router/route.ts';
import { useCluster, useDraft } from '../../store/use-cluster.tsx';
import { wasBegun } from '../../store/was-begun.ts';
import { OperationDialog } from '../operations/operation-dialog.tsx';
import { ApiServersTable } from './api-servers-table.tsx';
import { BackupPanel } from './backup-panel.tsx';
import { MaintenancePanel } from './maintenance-panel.tsx';
import { ScanPanel } from './scan-panel.tsx';
import { SkippedSteps } from './skipped-steps.tsx';
import { StatePanel } from './state-panel.tsx';
import { EtcdTable, HostsTable, KubeNodesTable } from './tables.tsx';
import { isExpected } from './tones.ts';
import { Unreached } from '../../components/unreached.tsx';
import { UpgradePanel } from './upgrade-panel.tsx';
import { useLook } from './use-look.ts';
import { VerifyPanel } from './verify-panel.tsx';

/** The living page of a cluster: its state with its age, read again every few seconds while the page can be seen. */
export function Status() {
  const words = useWords(statusWords);
  const titles = useWords(shell).steps;
  const summary = useCluster((state) => state.summary);
  const { dir } = summary;
  const begun = wasBegun(summary);
  return (
    <Screen title={titles.status} lead={begun ? words.lead : undefined}>
      {begun ? (
        <Looked dir={dir} />
      ) : (
        <Blank title={words.notYet} lead={words.notYetLead}>
          <Button component="a" href={hashOf({ page: 'cluster', dir, step: 'deploy' })}>
            {words.toDeploy}
          </Button>
        </Blank>
      )}
    </Screen>
  );
}

function Looked({ dir }: { readonly dir: string }) {
  const words = useWords(statusWords);
  const running = useCluster(({ summary }) => summary.stage === 'running');
  const paused = useCluster(({ summary }) => summary.run?.paused === true);
  const look = useLook(dir);
  const { seen, looking, problems, again } = look;
  const endpoint = useDraft(({ endpoint: { address, port } }) => `${plain(address)}:${plain(port) || '6443'}`);
  return (
    <>
      {running && (
        <div className="banner run" role="status">
          <span>{paused ? words.runPaused : words.runGoesOn}</span>
          <Button size="xs" variant="default" component="a" href={hashOf({ page: 'cluster', dir, step: 'deploy' })}>
            {words.toRun}
          </Button>
        </div>
      )}
      <ProblemList problems={problems} retry={again} />
      <StatePanel look={look} />
      {seen !== undefined && (
        <>
          <Panel title={words.topology}>
            <Topology cluster={drawnStatus(seen.status, endpoint)} />
          </Panel>
          <Unreached problems={seen.status.problems} again={again} looking={looking} />
          <Parts status={seen.status} />
        </>
      )}
    </>
  );
}

/** The parts of the cluster; if there is none, only its hosts. */
function Parts({ status }: { readonly status: ClusterStatus }) {
  const missed = isExpected(status);
  const { kind } = status.state;
  const running = useCluster(({ summary }) => summary.stage === 'running');
  const [request, setRequest] = useState<OperationRequest | undefined>(undefined);
  const { name } = useCluster(({ summary }) => summary);
  const language = useLanguage();
  const leave = mayDo(kind, 'leave') && !running ? setRequest : undefined;
  const defrag =
    mayDo(kind, 'defrag') && !running ? () => setRequest({ operation: 'defrag', ordered: nameAt(new Date()) }) : undefined;
  return (
    <>
      {request !== undefined && <OperationDialog order={request} close={() => setRequest(undefined)} />}
      <div className={kind === 'absent' ? undefined : 'halves uneven'}>
        <HostsTable hosts={status.hosts} missed={missed} leave={leave} />
        {kind !== 'absent' && <KubeNodesTable nodes={status.nodes} wanted={status.hosts.length} missed={missed} />}
      </div>
      {kind !== 'absent' && <EtcdTable etcd={status.etcd} missed={missed} defrag={defrag} />}
      {etcdWarnings(status).map((problem) => (
        <ProblemCard key={`${problem.code} ${problem.host ?? ''}`} problem={problem} severity="warning" />
      ))}
      {kind !== 'absent' && <ApiServersTable status={status} missed={missed} />}
      {isExpected(status) && !running && <VerifyPanel />}
      {(kind !== 'absent' || status.backups.length > 0) && !running && <BackupPanel status={status} begin={setRequest} />}
      {mayDo(kind, 'node-maintenance') && !running && (
        <div className="halves">
          <MaintenancePanel names={status.hosts.map((host) => host.name)} begin={setRequest} />
          <UpgradePanel status={status} begin={setRequest} />
        </div>
      )}
      {isExpected(status) && !running && <ScanPanel />}
      <SkippedSteps steps={status.skipped} />
      {kind !== 'absent' && !running && (
        <div className="buttons">
          {clusterOperations.map(
            ({ button, allowedIn }) =>
              button &&
              (button.shownIn ?? allowedIn).includes(kind) && (
                <Button key={button.request.operation} variant="default" onClick={() => setRequest(button.request)}>
                  {offerOf(button.request.operation, language)}
                </Button>
              ),
          )}
          {mayDo(kind, 'reset') && (
            <Button variant="outline" color="red" onClick={() => setRequest({ operation: 'reset', cluster: name })}>
              {offerOf('reset', language)}
            </Button>
          )}
        </div>
      )}
    </>
  );
}
