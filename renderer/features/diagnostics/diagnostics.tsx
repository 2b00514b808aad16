import { Button } from '@mantine/core';
import { type Failures, hasFailures } from '../../../shared/cluster/diagnostics/failures.ts';
import { listFaults } from '../../../shared/cluster/health-report.ts';
import type { ClusterStatus } from '../../../shared/cluster/status.ts';
import { useAction } from '../../api/use-action.ts';
import { ProblemList } from '../../components/problem-card.tsx';
import { Screen } from '../../components/screen.tsx';
import { EmptyState, Loading } from '../../components/states.tsx';
import { TablePanel } from '../../components/table-panel.tsx';
import { formatClockTime } from '../../locales/format.ts';
import { useLanguage, useMessages } from '../../locales/language.tsx';
import { consolePages } from '../../router/console-pages.ts';
import { routeToHash } from '../../router/route.ts';
import { useRoute } from '../../router/use-route.tsx';
import { useCluster } from '../../store/use-cluster.tsx';
import { useLiveStatus } from '../../store/use-live-status.ts';
import { Findings } from '../console/findings.tsx';
import { WithStatus } from '../console/with-status.tsx';
import { Events } from './events.tsx';
import { CauseSummary, FailingPods, ListCount } from './failing-pods.tsx';
import { PodPage } from './pod.tsx';
import { TerminalButton } from './terminal-button.tsx';
import { findHealthyApiMaster, useFailures } from './use-failures.ts';
import { diagnosticsMessages } from './words.ts';

/** The diagnostics page: the failing workloads of the cluster, or the details of the pod in the URL. */
export function Diagnostics() {
  const route = useRoute();
  const pod = route.page === 'cluster' ? route.pod : undefined;
  const [namespace = '', name = ''] = pod?.split('/') ?? [];
  return pod === undefined ? <FailuresPage /> : <PodPage key={pod} namespace={namespace} name={name} />;
}

function FailuresPage() {
  const title = useMessages(consolePages.diagnostics.title);
  const messages = useMessages(diagnosticsMessages);
  const language = useLanguage();
  const { dir, practice: isSimulated, adopted } = useCluster(({ summary }) => summary);
  const { failures, problems, refresh } = useFailures(useLiveStatus().snapshot?.status);
  const hasFailingWorkloads = failures !== undefined && failures.counts.claims > 0;
  // on a simulated cluster, adds or deletes example workloads that fail
  const toggleFailingWorkloads = useAction(async (engine, signal) => {
    await engine['diagnostics.practise']({ dir, isFailing: !hasFailingWorkloads }, signal);
    refresh();
  });
  return (
    <Screen
      title={title}
      lead={messages.lead}
      headerExtra={
        <span className="buttons">
          {failures && <span className="quiet">{messages.checkedAt(formatClockTime(failures.at, language))}</span>}
          <Button size="xs" variant="default" onClick={refresh}>
            {messages.refresh}
          </Button>
          {isSimulated && !adopted && failures && (
            <Button size="xs" variant="default" onClick={() => toggleFailingWorkloads.run()}>
              {hasFailingWorkloads ? messages.practice.remove : messages.practice.add}
            </Button>
          )}
          <TerminalButton />
        </span>
      }
    >
      <WithStatus>
        {(status) => (
          <>
            <Findings findings={status.health ? listFaults(status.health) : []} />
            <ProblemList problems={[...problems, ...toggleFailingWorkloads.problems]} retry={refresh} />
            {findHealthyApiMaster(status) === undefined ? (
              <EmptyState title={messages.noApi} lead={messages.noApiLead}>
                <Button variant="default" component="a" href={routeToHash({ page: 'cluster', dir, step: 'logs' })}>
                  {messages.toLogs}
                </Button>
              </EmptyState>
            ) : failures ? (
              <FailureLists failures={failures} status={status} />
            ) : (
              problems.length === 0 && <Loading />
            )}
          </>
        )}
      </WithStatus>
    </Screen>
  );
}

function FailureLists({ failures, status }: { readonly failures: Failures; readonly status: ClusterStatus }) {
  const messages = useMessages(diagnosticsMessages);
  const { counts, workloads, pods, claims, warnings } = failures;
  return (
    <>
      {!hasFailures(failures) && <p className="banner">{messages.nothingFails(counts.allPods)}</p>}
      {workloads.length > 0 && (
        <div className="failing">
          <TablePanel
            title={messages.workloads}
            headerExtra={<ListCount shown={workloads.length} count={counts.workloads} />}
            headers={[messages.workload, messages.kind, { right: messages.missingPods }, messages.cause]}
            rows={workloads}
          >
            {({ namespace, kind, name, missing, evidence }) => (
              <tr key={`${kind} ${namespace}/${name}`}>
                <td className="mono">
                  <span className="quiet">{namespace}/</span>
                  {name}
                </td>
                <td>{kind}</td>
                <td className="right number">{missing}</td>
                <td>
                  <CauseSummary evidence={evidence} withRemedies />
                </td>
              </tr>
            )}
          </TablePanel>
        </div>
      )}
      {pods.length > 0 && <FailingPods pods={pods} count={counts.pods} status={status} />}
      {claims.length > 0 && (
        <div className="failing">
          <TablePanel
            title={messages.claims}
            headerExtra={<ListCount shown={claims.length} count={counts.claims} />}
            headers={[messages.claim, messages.status, 'StorageClass', { right: messages.size }, messages.cause]}
            rows={claims}
          >
            {({ namespace, name, status: phase, storageClass = messages.noStorageClass, size, evidence }) => (
              <tr key={`${namespace}/${name}`}>
                <td className="mono">
                  <span className="quiet">{namespace}/</span>
                  {name}
                </td>
                <td>
                  <span className="chip warn">{phase}</span>
                </td>
                <td>{storageClass}</td>
                <td className="right number">{size}</td>
                <td>
                  <CauseSummary evidence={evidence} withRemedies />
                </td>
              </tr>
            )}
          </TablePanel>
        </div>
      )}
      <Events title={messages.warnings} events={warnings} count={counts.warnings} showsObject />
    </>
  );
}
