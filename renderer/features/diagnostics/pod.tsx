import { Button, Checkbox, Select } from '@mantine/core';
import { useState } from 'react';
import { findWorkloadCause } from '../../../shared/causes/workloads.ts';
import type { PodDetails } from '../../../shared/cluster/diagnostics/failures.ts';
import type { ClusterStatus } from '../../../shared/cluster/status.ts';
import { useStream } from '../../api/use-stream.ts';
import { KnownCause } from '../../components/known-cause.tsx';
import { Panel } from '../../components/panel.tsx';
import { ProblemList } from '../../components/problem-card.tsx';
import { Screen } from '../../components/screen.tsx';
import { EmptyState, Loading } from '../../components/states.tsx';
import { TablePanel } from '../../components/table-panel.tsx';
import { formatClockTime, formatDayAndTime } from '../../locales/format.ts';
import { useLanguage, useMessages } from '../../locales/language.tsx';
import { routeToHash } from '../../router/route.ts';
import { useCluster, useClusterStore } from '../../store/use-cluster.tsx';
import { useLiveStatus } from '../../store/use-live-status.ts';
import { StatusLabel } from '../console/status-label.tsx';
import { WithStatus } from '../console/with-status.tsx';
import { Events } from './events.tsx';
import { findHost, NodeLink } from './failing-pods.tsx';
import { HostLog } from './host-log.tsx';
import { findHealthyApiMaster } from './use-failures.ts';
import { diagnosticsMessages } from './words.ts';

/** One pod: why it is not ready, its log, its containers and its events. */
export function PodPage({ namespace, name }: Pick<PodDetails, 'namespace' | 'name'>) {
  const messages = useMessages(diagnosticsMessages);
  const language = useLanguage();
  const store = useClusterStore();
  const dir = useCluster(({ summary }) => summary.dir);
  const status = useLiveStatus().snapshot?.status;
  const apiMaster = (status && findHealthyApiMaster(status)) ?? '';
  const [attempt, setAttempt] = useState(0);
  const [response, setResponse] = useState<{ readonly pod: PodDetails; readonly at: number } | undefined>(undefined);
  const stream = useStream(
    apiMaster === '' ? '' : `${apiMaster} ${attempt}`,
    (engine, signal) => engine['diagnostics.pod']({ dir, via: apiMaster, namespace, pod: name }, signal),
    (item) =>
      item.type === 'question' ? store.getState().showQuestion(item.question) : setResponse({ ...item, at: Date.now() }),
  );
  const refresh = () => setAttempt(attempt + 1);
  const pod = stream.state === 'failed' ? undefined : response?.pod;
  return (
    <Screen
      title={name}
      lead={
        pod &&
        status && (
          <>
            <StatusLabel tone={pod.isReady || pod.status === 'Completed' ? '' : 'warn'}>{pod.status}</StatusLabel> ·{' '}
            {messages.namespace} <span className="mono">{namespace}</span> · {messages.node}{' '}
            <span className="mono">
              <NodeLink node={pod.node} status={status} />
            </span>
            {pod.created !== undefined && ` · ${messages.created} ${formatDayAndTime(pod.created, language)}`}
          </>
        )
      }
      headerExtra={
        <span className="buttons">
          {response && <span className="quiet">{messages.checkedAt(formatClockTime(response.at, language))}</span>}
          <Button size="xs" variant="default" onClick={refresh}>
            {messages.refresh}
          </Button>
        </span>
      }
    >
      <WithStatus>
        {(current) => {
          if (stream.state === 'failed') return <ProblemList problems={stream.problems} retry={refresh} />;
          if (pod) return <PodPanels pod={pod} status={current} />;
          if (apiMaster !== '') return <Loading />;
          return (
            <EmptyState title={messages.noApi} lead={messages.noApiLead}>
              <Button variant="default" component="a" href={routeToHash({ page: 'cluster', dir, step: 'logs' })}>
                {messages.toLogs}
              </Button>
            </EmptyState>
          );
        }}
      </WithStatus>
    </Screen>
  );
}

function PodPanels({ pod, status }: { readonly pod: PodDetails; readonly status: ClusterStatus }) {
  const messages = useMessages(diagnosticsMessages);
  const language = useLanguage();
  const { isReady, evidence, containers, events } = pod;
  const cause = findWorkloadCause(evidence);
  return (
    <>
      {(isReady ? evidence.length > 0 : pod.status !== 'Completed') && (
        <Panel title={messages.cause}>
          <div className="pod-cause">
            {cause ? <KnownCause recognised={cause} /> : <p>{evidence.length > 0 ? messages.unknownCause : messages.noCause}</p>}
            {evidence
              .filter((line) => line !== cause?.line)
              .map((line, index) => (
                <small key={index} className="mono long quiet">
                  {line}
                </small>
              ))}
          </div>
        </Panel>
      )}
      <PodLog pod={pod} host={findHost(status, pod.node)} />
      {containers.length > 0 && (
        <TablePanel
          title={messages.containers}
          headers={[messages.container, messages.status, { right: messages.restarts }, messages.lastExit, messages.image]}
          rows={containers}
        >
          {({ name, status: state, isReady: isContainerReady, restarts, lastExit, image }) => (
            <tr key={name}>
              <td className="mono">{name}</td>
              <td>
                <StatusLabel tone={isContainerReady || state === 'Completed' ? '' : 'warn'}>{state}</StatusLabel>
              </td>
              <td className="right number">{restarts}</td>
              <td>
                {lastExit ? messages.exit(lastExit.code, lastExit.reason) : '–'}{' '}
                {lastExit?.at !== undefined && <span className="quiet">{formatDayAndTime(lastExit.at, language)}</span>}
              </td>
              <td className="mono long">{image}</td>
            </tr>
          )}
        </TablePanel>
      )}
      <Events title={messages.events} events={events} />
    </>
  );
}

const hasStarted = ({ status, lastExit }: PodDetails['containers'][number]): boolean =>
  status === 'Running' || lastExit !== undefined;

/** @param host the pod's node, by its name in the spec */
function PodLog({
  pod: { namespace, name: pod, node, containers },
  host,
}: {
  readonly pod: PodDetails;
  readonly host: string | undefined;
}) {
  const messages = useMessages(diagnosticsMessages);
  const [chosen, setChosen] = useState<string | null>(null);
  const [previous, setPrevious] = useState(false);
  const started = containers.filter(hasStarted);
  const container = started.find(({ name }) => name === chosen) ?? started.find(({ isReady }) => !isReady) ?? started.at(-1);
  if (container === undefined) return <p className="quiet">{messages.notStarted}</p>;
  if (host === undefined) return <p className="quiet">{messages.unmanaged(node ?? '')}</p>;
  return (
    <HostLog
      node={host}
      hasCrashed={(container.lastExit?.code ?? 0) !== 0 && (previous || container.status !== 'Running')}
      source={{ namespace, pod, container: container.name, previous }}
      controls={
        <>
          <Checkbox
            size="xs"
            label={messages.previous}
            checked={previous}
            onChange={(event) => setPrevious(event.currentTarget.checked)}
          />
          {started.length > 1 && (
            <Select
              size="xs"
              aria-label={messages.container}
              allowDeselect={false}
              data={started.map(({ name }) => name)}
              value={container.name}
              onChange={setChosen}
            />
          )}
        </>
      }
    />
  );
}
