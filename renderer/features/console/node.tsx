import { Button } from '@mantine/core';
import { useState } from 'react';
import type { NodeDetails } from '../../../shared/cluster/node-details.ts';
import { type ClusterStatus, isWorking } from '../../../shared/cluster/status.ts';
import { useStream } from '../../api/use-stream.ts';
import { ClusterOverview } from '../../components/handover-tables.tsx';
import { Panel } from '../../components/panel.tsx';
import { ProblemList } from '../../components/problem-card.tsx';
import { Screen } from '../../components/screen.tsx';
import { EmptyState, Loading } from '../../components/states.tsx';
import { TablePanel } from '../../components/table-panel.tsx';
import { UnreachableHosts } from '../../components/unreachable-hosts.tsx';
import { consoleMessages } from '../../locales/console.ts';
import { formatDayAndTime } from '../../locales/format.ts';
import { useLanguage, useMessages } from '../../locales/language.tsx';
import { operationButtonLabel, operationDialogMessages } from '../../locales/operations.ts';
import { useClusterStore } from '../../store/use-cluster.tsx';
import { useLiveStatus } from '../../store/use-live-status.ts';
import { Findings } from './findings.tsx';
import { OperationButton } from './operation-button.tsx';
import { StatusLabel } from './status-label.tsx';
import { CpuLoad, NodeStateLabel, ResourceUsage } from './node-cells.tsx';
import { type NodeRow, buildNodeRows } from './node-rows.ts';
import { ServiceLogs } from './service-logs.tsx';
import { WithStatus } from './with-status.tsx';

/** The node details page: status, conditions, pods, events, logs and actions. */
export function NodePage({ name }: { readonly name: string }) {
  const messages = useMessages(consoleMessages).nodes;
  const status = useLiveStatus().snapshot?.status;
  const row = status && buildNodeRows(status).find((one) => one.name === name);
  return (
    <Screen title={name} headerExtra={row && isWorking(status.state) && <NodeActions row={row} />}>
      <WithStatus>
        {(currentStatus) =>
          row ? <NodeOverview row={row} status={currentStatus} /> : <EmptyState title={messages.noSuchNode} />
        }
      </WithStatus>
    </Screen>
  );
}

function NodeActions({ row: { name, isLost, isCordoned, reached, hostname } }: { readonly row: NodeRow }) {
  const messages = useMessages(consoleMessages).nodes;
  const { replace } = useMessages(operationDialogMessages);
  const language = useLanguage();
  const nodes = [name];
  // the node was already removed, or has not started to join
  if (hostname === undefined) return null;
  return (
    <span className="buttons">
      {isLost ? (
        <OperationButton buildRequest={() => ({ operation: 'replace', node: name })}>{replace}</OperationButton>
      ) : (
        <>
          {([isCordoned ? 'uncordon' : 'cordon', 'drain'] as const).map((action) => (
            <OperationButton key={action} buildRequest={() => ({ operation: 'node-maintenance', action, nodes })}>
              {messages[action]}
            </OperationButton>
          ))}
          <OperationButton buildRequest={(requestedAt) => ({ operation: 'reboot', ordered: requestedAt, nodes })}>
            {operationButtonLabel('reboot', language)}
          </OperationButton>
        </>
      )}
      {/* 'leave' removes the node; with `gone`, its unreachable host is not cleaned, as the dialog explains */}
      <OperationButton variant="outline" buildRequest={() => ({ operation: 'leave', nodes, gone: isLost || !reached })}>
        {operationButtonLabel('leave', language)}
      </OperationButton>
    </span>
  );
}

function NodeOverview({ row, status }: { readonly row: NodeRow; readonly status: ClusterStatus }) {
  const messages = useMessages(consoleMessages).nodes;
  const { refresh, isLoading } = useLiveStatus();
  const { name, hostname, address, nodeAddress = address, roles = [], version, usage, reached } = row;
  const healthyMaster = status.apiServers.find(({ state }) => state === 'answers')?.host;
  return (
    <>
      <ClusterOverview
        facts={[
          [messages.state, <NodeStateLabel key="state" row={row} />],
          [messages.roles, roles.join(', ')],
          [messages.address, nodeAddress],
          ...(hostname !== undefined && hostname !== name ? [[messages.hostname, hostname] as const] : []),
          [messages.version, version ?? '–'],
          [messages.cpu, <CpuLoad key="cpu" usage={usage} />],
          [messages.memory, <ResourceUsage key="memory" usage={usage} resource="memory" />],
          [messages.disk, <ResourceUsage key="disk" usage={usage} resource="disk" />],
        ]}
      />
      <Findings findings={status.health?.findings.filter(({ problem }) => problem.host === name) ?? []} />
      <UnreachableHosts problems={status.problems.filter(({ host }) => host === name)} onRetry={refresh} isRetrying={isLoading} />
      {healthyMaster === undefined || version === undefined ? (
        <p className="quiet">{healthyMaster === undefined ? messages.noApi : messages.noObject}</p>
      ) : (
        <KubernetesDetails node={name} via={healthyMaster} state={`${row.state} ${String(row.isCordoned)}`} />
      )}
      {reached && <ServiceLogs node={name} isMaster={roles.includes('master')} />}
    </>
  );
}

/** A node's conditions, pods and events, from the API server on the master named `via`. Refetched when `state` changes. */
function KubernetesDetails({ node, via, state }: { readonly node: string; readonly via: string; readonly state: string }) {
  const messages = useMessages(consoleMessages).nodes;
  const language = useLanguage();
  const store = useClusterStore();
  const [attempt, setAttempt] = useState(0);
  const [response, setResponse] = useState<{ readonly details: NodeDetails; readonly at: number } | undefined>(undefined);
  const stream = useStream(
    `${node} ${via} ${state} ${attempt}`,
    (engine, signal) => engine['status.node']({ dir: store.getState().summary.dir, node, via }, signal),
    (item) =>
      item.type === 'question' ? store.getState().showQuestion(item.question) : setResponse({ ...item, at: Date.now() }),
  );
  const refetch = () => setAttempt(attempt + 1);
  if (stream.state === 'failed') return <ProblemList problems={stream.problems} retry={refetch} />;
  if (response === undefined) return <Loading />;
  const { system, conditions, pods, events } = response.details;
  return (
    <>
      <TablePanel
        title={messages.conditions}
        headerExtra={
          <>
            <span className="quiet">{formatDayAndTime(response.at, language)}</span>
            <Button size="xs" variant="default" loading={stream.state === 'open'} onClick={refetch}>
              {messages.refresh}
            </Button>
          </>
        }
        intro={<p className="note quiet long">{[system.os, system.kernel, system.runtime].join(' · ')}</p>}
        headers={[messages.condition, messages.state, messages.message]}
        rows={conditions}
      >
        {({ type, status, message }, index) => (
          <tr key={index}>
            <td className="whole">{type}</td>
            <td>
              <StatusLabel tone={status === (type === 'Ready' ? 'True' : 'False') ? '' : 'bad'}>{status}</StatusLabel>
            </td>
            <td className="long rest">{message}</td>
          </tr>
        )}
      </TablePanel>
      <TablePanel
        title={messages.pods}
        headers={[messages.name, messages.namespace, messages.state, { right: messages.restarts }]}
        rows={pods}
        urgency={({ ready }) => Number(!ready)}
      >
        {({ name, namespace, state: phase, ready, restarts }, index) => (
          <tr key={index}>
            <td className="mono long">{name}</td>
            <td className="mono">{namespace}</td>
            <td>
              <StatusLabel tone={ready || phase === 'Succeeded' ? '' : 'bad'}>
                {phase === 'Running' && !ready ? messages.states['not-ready'] : phase}
              </StatusLabel>
            </td>
            <td className="right number">{restarts}</td>
          </tr>
        )}
      </TablePanel>
      {events.length === 0 ? (
        <Panel title={messages.events}>
          <p className="quiet">{messages.noEvents}</p>
        </Panel>
      ) : (
        <TablePanel
          title={messages.events}
          headers={[messages.lastSeen, messages.reason, messages.message, { right: messages.count }]}
          rows={events}
        >
          {({ at, isWarning, reason, message, count }, index) => (
            <tr key={index}>
              <td className="number">{at === undefined ? '–' : formatDayAndTime(at, language)}</td>
              <td>
                <StatusLabel tone={isWarning ? 'warn' : ''}>{reason}</StatusLabel>
              </td>
              <td className="long rest">{message}</td>
              <td className="right number">{count}</td>
            </tr>
          )}
        </TablePanel>
      )}
    </>
  );
}
