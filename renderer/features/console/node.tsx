import { Button } from '@mantine/core';
import { useState } from 'react';
import type { NodeDetails } from '../../../shared/cluster/node-details.ts';
import { type ClusterStatus, isWorking } from '../../../shared/cluster/status.ts';
import { useStream } from '../../api/use-stream.ts';
import { ClusterOverview } from '../../components/handover-tables.tsx';
import { ProblemList } from '../../components/problem-card.tsx';
import { Screen } from '../../components/screen.tsx';
import { EmptyState, Loading } from '../../components/states.tsx';
import { TablePanel } from '../../components/table-panel.tsx';
import { UnreachableHosts } from '../../components/unreachable-hosts.tsx';
import { consoleMessages } from '../../locales/console.ts';
import { formatDayAndTime } from '../../locales/format.ts';
import { useLanguage, useMessages } from '../../locales/language.tsx';
import { routeToHash } from '../../router/route.ts';
import { useCluster, useClusterStore } from '../../store/use-cluster.tsx';
import { useLiveStatus } from '../../store/use-live-status.ts';
import { Findings } from './findings.tsx';
import { OperationButton } from './operation-button.tsx';
import { StatusLabel } from './status-label.tsx';
import { CpuLoad, NodeStateLabel, ResourceUsage } from './node-cells.tsx';
import { type NodeRow, buildNodeRows } from './node-rows.ts';
import { useChangeAddressAction, useNodeActions } from './node-actions.ts';
import { pageMessages } from './words.ts';
import { Events } from '../diagnostics/events.tsx';
import { FailingPods, PodLink } from '../diagnostics/failing-pods.tsx';
import { TerminalButton } from '../diagnostics/terminal-button.tsx';
import { useFailures } from '../diagnostics/use-failures.ts';
import { WithStatus } from './with-status.tsx';

/** The node details page: status, conditions, pods, events and actions. */
export function NodePage({ name }: { readonly name: string }) {
  const messages = useMessages(consoleMessages).nodes;
  const status = useLiveStatus().snapshot?.status;
  const row = status && buildNodeRows(status).find((one) => one.name === name);
  return (
    <Screen title={name} headerExtra={row && <NodeActions row={row} isApiUp={isWorking(status.state)} />}>
      <WithStatus>
        {(currentStatus) =>
          row ? <NodeOverview row={row} status={currentStatus} /> : <EmptyState title={messages.noSuchNode} />
        }
      </WithStatus>
    </Screen>
  );
}

function NodeActions({ row, isApiUp }: { readonly row: NodeRow; readonly isApiUp: boolean }) {
  const actions = [useChangeAddressAction(row), ...useNodeActions(isApiUp ? [row] : [])];
  const { logs } = useMessages(pageMessages);
  const dir = useCluster(({ summary }) => summary.dir);
  return (
    <span className="buttons">
      {row.reached && (
        <Button
          size="xs"
          variant="default"
          component="a"
          href={routeToHash({ page: 'cluster', dir, step: 'logs', node: row.name })}
        >
          {logs}
        </Button>
      )}
      <TerminalButton node={row.name} />
      {actions.map(({ label, isDestructive, buildRequest }) => (
        <OperationButton key={label} variant={isDestructive ? 'outline' : 'default'} buildRequest={buildRequest}>
          {label}
        </OperationButton>
      ))}
    </span>
  );
}

function NodeOverview({ row, status }: { readonly row: NodeRow; readonly status: ClusterStatus }) {
  const messages = useMessages(consoleMessages).nodes;
  const { refresh, isLoading } = useLiveStatus();
  const { name, hostname, address, nodeAddress = address, roles = [], version, usage } = row;
  const ipv6Address = useCluster(({ record }) => record?.spec.nodes.find((node) => node.name === name)?.nodeAddressV6);
  const failingPods = useFailures(status).failures?.pods.filter(({ node }) => node === (hostname ?? name)) ?? [];
  const healthyMaster = status.apiServers.find(({ state }) => state === 'answers')?.host;
  return (
    <>
      <ClusterOverview
        facts={[
          [messages.state, <NodeStateLabel key="state" row={row} />],
          [messages.roles, roles.join(', ')],
          [messages.address, ipv6Address === undefined ? nodeAddress : `${nodeAddress}, ${ipv6Address}`],
          ...(hostname !== undefined && hostname !== name ? [[messages.hostname, hostname] as const] : []),
          [messages.version, version ?? '–'],
          [messages.cpu, <CpuLoad key="cpu" usage={usage} />],
          [messages.memory, <ResourceUsage key="memory" usage={usage} resource="memory" />],
          [messages.disk, <ResourceUsage key="disk" usage={usage} resource="disk" />],
        ]}
      />
      <Findings findings={status.health?.findings.filter(({ problem }) => problem.host === name) ?? []} />
      <UnreachableHosts problems={status.problems.filter(({ host }) => host === name)} onRetry={refresh} isRetrying={isLoading} />
      {failingPods.length > 0 && <FailingPods pods={failingPods} count={failingPods.length} status={status} />}
      {healthyMaster === undefined || version === undefined ? (
        <p className="quiet">{healthyMaster === undefined ? messages.noApi : messages.noObject}</p>
      ) : (
        <KubernetesDetails node={name} via={healthyMaster} state={`${row.state} ${String(row.isCordoned)}`} />
      )}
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
            <td className="mono long">
              <PodLink namespace={namespace} name={name} />
            </td>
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
      <Events title={messages.events} events={events} />
    </>
  );
}
