import { Button } from '@mantine/core';
import { useState } from 'react';
import type { NodeDetails } from '../../../shared/cluster/node-details.ts';
import { type ClusterStatus, isWorking } from '../../../shared/cluster/status.ts';
import { useStream } from '../../api/use-stream.ts';
import { ClusterOverview } from '../../components/hand-over-tables.tsx';
import { Panel } from '../../components/panel.tsx';
import { ProblemList } from '../../components/problem-card.tsx';
import { Screen } from '../../components/screen.tsx';
import { Blank, Loading } from '../../components/states.tsx';
import { TablePanel } from '../../components/table-panel.tsx';
import { Unreached } from '../../components/unreached.tsx';
import { consoleWords } from '../../locales/console.ts';
import { moment } from '../../locales/format.ts';
import { useLanguage, useWords } from '../../locales/language.tsx';
import { offerOf, operationWords } from '../../locales/operations.ts';
import { useClusterStore } from '../../store/use-cluster.tsx';
import { useLive } from '../../store/use-look.ts';
import { Findings } from './findings.tsx';
import { FlowButton } from './flow-button.tsx';
import { Mark } from './mark.tsx';
import { Load, NodeStateMark, Used } from './node-cells.tsx';
import { type NodeRow, nodeRows } from './node-rows.ts';
import { ServiceLogs } from './service-logs.tsx';
import { WithStatus } from './with-status.tsx';

/** The node details page: status, conditions, pods, events, logs and actions. */
export function NodePage({ name }: { readonly name: string }) {
  const messages = useWords(consoleWords).nodes;
  const status = useLive().seen?.status;
  const row = status && nodeRows(status).find((one) => one.name === name);
  return (
    <Screen title={name} aside={row && isWorking(status.state) && <NodeActions row={row} />}>
      <WithStatus>
        {(currentStatus) => (row ? <NodeOverview row={row} status={currentStatus} /> : <Blank title={messages.noSuchNode} />)}
      </WithStatus>
    </Screen>
  );
}

function NodeActions({ row: { name, isLost, isCordoned, reached, hostname } }: { readonly row: NodeRow }) {
  const messages = useWords(consoleWords).nodes;
  const { replace } = useWords(operationWords);
  const language = useLanguage();
  const nodes = [name];
  // the node was already removed, or has not started to join
  if (hostname === undefined) return null;
  return (
    <span className="buttons">
      {isLost ? (
        <FlowButton flow={() => ({ operation: 'replace', node: name })}>{replace}</FlowButton>
      ) : (
        <>
          {([isCordoned ? 'uncordon' : 'cordon', 'drain'] as const).map((action) => (
            <FlowButton key={action} flow={() => ({ operation: 'node-maintenance', action, nodes })}>
              {messages[action]}
            </FlowButton>
          ))}
          <FlowButton flow={(requestedAt) => ({ operation: 'reboot', ordered: requestedAt, nodes })}>
            {offerOf('reboot', language)}
          </FlowButton>
        </>
      )}
      {/* an unreachable node can only be removed without cleaning its host; the dialog explains that */}
      <FlowButton variant="outline" flow={() => ({ operation: 'leave', nodes, gone: isLost || !reached })}>
        {offerOf('leave', language)}
      </FlowButton>
    </span>
  );
}

function NodeOverview({ row, status }: { readonly row: NodeRow; readonly status: ClusterStatus }) {
  const messages = useWords(consoleWords).nodes;
  const { again: refresh, looking: isLoading } = useLive();
  const { name, hostname, address, nodeAddress = address, roles = [], version, usage, reached } = row;
  const via = status.apiServers.find(({ state }) => state === 'answers')?.host;
  return (
    <>
      <ClusterOverview
        facts={[
          [messages.state, <NodeStateMark key="state" row={row} />],
          [messages.roles, roles.join(', ')],
          [messages.address, nodeAddress],
          ...(hostname !== undefined && hostname !== name ? [[messages.hostname, hostname] as const] : []),
          [messages.version, version ?? '–'],
          [messages.cpu, <Load key="cpu" usage={usage} />],
          [messages.memory, <Used key="memory" usage={usage} of="memory" />],
          [messages.disk, <Used key="disk" usage={usage} of="disk" />],
        ]}
      />
      <Findings findings={status.health?.findings.filter(({ problem }) => problem.host === name) ?? []} />
      <Unreached problems={status.problems.filter(({ host }) => host === name)} again={refresh} looking={isLoading} />
      {via === undefined || version === undefined ? (
        <p className="quiet">{via === undefined ? messages.noApi : messages.noObject}</p>
      ) : (
        <KubernetesDetails node={name} via={via} state={`${row.state} ${String(row.isCordoned)}`} />
      )}
      {reached && <ServiceLogs node={name} isMaster={roles.includes('master')} />}
    </>
  );
}

/** Conditions, pods and events from the API server on `via`. Refetched when `state` changes. */
function KubernetesDetails({ node, via, state }: { readonly node: string; readonly via: string; readonly state: string }) {
  const messages = useWords(consoleWords).nodes;
  const language = useLanguage();
  const store = useClusterStore();
  const [attempt, setAttempt] = useState(0);
  const [response, setResponse] = useState<{ readonly details: NodeDetails; readonly at: number } | undefined>(undefined);
  const stream = useStream(
    `${node} ${via} ${state} ${attempt}`,
    (engine, signal) => engine['status.node']({ dir: store.getState().summary.dir, node, via }, signal),
    (item) => (item.type === 'question' ? store.getState().ask(item.question) : setResponse({ ...item, at: Date.now() })),
  );
  const refetch = () => setAttempt(attempt + 1);
  if (stream.state === 'failed') return <ProblemList problems={stream.problems} retry={refetch} />;
  if (response === undefined) return <Loading />;
  const { system, conditions, pods, events } = response.details;
  return (
    <>
      <TablePanel
        title={messages.conditions}
        aside={
          <>
            <span className="quiet">{moment(response.at, language)}</span>
            <Button size="xs" variant="default" loading={stream.state === 'open'} onClick={refetch}>
              {messages.refresh}
            </Button>
          </>
        }
        before={<p className="note quiet long">{[system.os, system.kernel, system.runtime].join(' · ')}</p>}
        heads={[messages.condition, messages.state, messages.message]}
        rows={conditions}
      >
        {({ type, status, message }, index) => (
          <tr key={index}>
            <td className="whole">{type}</td>
            <td>
              <Mark as={status === (type === 'Ready' ? 'True' : 'False') ? '' : 'bad'}>{status}</Mark>
            </td>
            <td className="long rest">{message}</td>
          </tr>
        )}
      </TablePanel>
      <TablePanel
        title={messages.pods}
        heads={[messages.name, messages.namespace, messages.state, { right: messages.restarts }]}
        rows={pods}
        urgency={({ ready }) => Number(!ready)}
      >
        {({ name, namespace, state: phase, ready, restarts }, index) => (
          <tr key={index}>
            <td className="mono long">{name}</td>
            <td className="mono">{namespace}</td>
            <td>
              <Mark as={ready || phase === 'Succeeded' ? '' : 'bad'}>
                {phase === 'Running' && !ready ? messages.states['not-ready'] : phase}
              </Mark>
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
          heads={[messages.lastSeen, messages.reason, messages.message, { right: messages.count }]}
          rows={events}
        >
          {({ at, isWarning, reason, message, count }, index) => (
            <tr key={index}>
              <td className="number">{at === undefined ? '–' : moment(at, language)}</td>
              <td>
                <Mark as={isWarning ? 'warn' : ''}>{reason}</Mark>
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
