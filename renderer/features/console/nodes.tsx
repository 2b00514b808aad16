import { memo, useMemo } from 'react';
import { type ClusterStatus, isWorking } from '../../../shared/cluster/status.ts';
import { Screen } from '../../components/screen.tsx';
import { TablePanel } from '../../components/table-panel.tsx';
import { consoleWords } from '../../locales/console.ts';
import { useWords } from '../../locales/language.tsx';
import { consolePages } from '../../router/console-pages.ts';
import { hashOf } from '../../router/route.ts';
import { useRoute } from '../../router/use-route.tsx';
import { useCluster } from '../../store/use-cluster.tsx';
import { useLive } from '../../store/use-look.ts';
import { FlowButton } from './flow-button.tsx';
import { Load, NodeStateMark, Used } from './node-cells.tsx';
import { type NodeRow, nodeRows, nodeTones } from './node-rows.ts';
import { NodePage } from './node.tsx';
import { WithStatus } from './with-status.tsx';

/** The live table of all nodes, or the details of the node in the URL. */
export function NodeStatus() {
  const title = useWords(consolePages['node-status'].title);
  const messages = useWords(consoleWords);
  const route = useRoute();
  const state = useLive().seen?.status.state;
  if (route.page === 'cluster' && route.node !== undefined) return <NodePage key={route.node} name={route.node} />;
  const isDown = state !== undefined && !isWorking(state);
  return (
    <Screen
      title={title}
      aside={
        <span className="buttons">
          <FlowButton disabled={isDown} flow={(requestedAt) => ({ operation: 'reboot', ordered: requestedAt, nodes: [] })}>
            {messages.nodes.rebootAll}
          </FlowButton>
          <FlowButton disabled={isDown} flow={() => ({ operation: 'add-nodes' })}>
            {messages.add.offer}
          </FlowButton>
        </span>
      }
    >
      <WithStatus>{(status) => <Table status={status} />}</WithStatus>
    </Screen>
  );
}

function Table({ status }: { readonly status: ClusterStatus }) {
  const messages = useWords(consoleWords).nodes;
  const dir = useCluster(({ summary }) => summary.dir);
  const rows = useMemo(() => nodeRows(status), [status]);
  // nodes that were joined manually: Barque has no login for them
  const unmanagedNodes = useMemo(() => {
    const managedNames = new Set(status.hosts.map(({ name, hostname = name }) => hostname));
    return (status.nodes ?? []).map(({ name }) => name).filter((name) => !managedNames.has(name));
  }, [status]);
  return (
    <>
      <div className="live-nodes">
        <TablePanel
          title={messages.all}
          heads={[
            messages.name,
            messages.state,
            messages.roles,
            messages.address,
            messages.version,
            messages.cpu,
            messages.memory,
            messages.disk,
          ]}
          rows={rows}
          textOf={({ name, hostname = '', address, nodeAddress = '', roles = [], state }) =>
            [name, hostname, address, nodeAddress, ...roles, messages.states[state]].join(' ')
          }
          urgency={({ state, isCordoned, faults }) =>
            ['', 'warn', 'bad'].indexOf(nodeTones[state]) + Number(isCordoned) + (faults ? 2 : 0)
          }
        >
          {(row) => <Row key={row.name} dir={dir} row={row} />}
        </TablePanel>
      </div>
      {unmanagedNodes.length > 0 && (
        <p className="quiet long">{messages.others(unmanagedNodes.length, unmanagedNodes.slice(0, 20).join(', '))}</p>
      )}
    </>
  );
}

const Row = memo(
  function Row({ dir, row }: { readonly dir: string; readonly row: NodeRow }) {
    const { name, hostname = name, address, nodeAddress = address, roles = [], version = '–', usage } = row;
    return (
      <tr className="node-row">
        <td className="mono long">
          <a href={hashOf({ page: 'cluster', dir, step: 'node-status', node: name })}>{name}</a>
          {hostname !== name && <div className="quiet">{hostname}</div>}
        </td>
        <td>
          <NodeStateMark row={row} />
        </td>
        <td>{roles.join(', ')}</td>
        <td className="mono">{nodeAddress}</td>
        <td className="mono long">{version}</td>
        <td>
          <Load usage={usage} />
        </td>
        <td>
          <Used usage={usage} of="memory" />
        </td>
        <td>
          <Used usage={usage} of="disk" />
        </td>
      </tr>
    );
  },
  // every status update creates new objects
  (previous, next) => JSON.stringify(previous) === JSON.stringify(next),
);
