import { memo, useMemo } from 'react';
import { type ClusterStatus, isWorking } from '../../../shared/cluster/status.ts';
import { Screen } from '../../components/screen.tsx';
import { TablePanel } from '../../components/table-panel.tsx';
import { consoleMessages } from '../../locales/console.ts';
import { useMessages } from '../../locales/language.tsx';
import { consolePages } from '../../router/console-pages.ts';
import { routeToHash } from '../../router/route.ts';
import { useRoute } from '../../router/use-route.tsx';
import { useCluster } from '../../store/use-cluster.tsx';
import { useLiveStatus } from '../../store/use-live-status.ts';
import { OperationButton } from './operation-button.tsx';
import { CpuLoad, NodeStateLabel, ResourceUsage } from './node-cells.tsx';
import { type NodeRow, buildNodeRows, nodeTones } from './node-rows.ts';
import { NodePage } from './node.tsx';
import { WithStatus } from './with-status.tsx';

/** The live table of all nodes, or the details of the node in the URL. */
export function NodeStatus() {
  const title = useMessages(consolePages['node-status'].title);
  const messages = useMessages(consoleMessages);
  const route = useRoute();
  const state = useLiveStatus().snapshot?.status.state;
  if (route.page === 'cluster' && route.node !== undefined) return <NodePage key={route.node} name={route.node} />;
  const isDown = state !== undefined && !isWorking(state);
  return (
    <Screen
      title={title}
      headerExtra={
        <span className="buttons">
          <OperationButton
            disabled={isDown}
            // an empty `nodes` list reboots all nodes; `ordered` is the stored name of the request time
            buildRequest={(requestedAt) => ({ operation: 'reboot', ordered: requestedAt, nodes: [] })}
          >
            {messages.nodes.rebootAll}
          </OperationButton>
          <OperationButton disabled={isDown} buildRequest={() => ({ operation: 'add-nodes' })}>
            {messages.add.openDialogButton}
          </OperationButton>
        </span>
      }
    >
      <WithStatus>{(status) => <Table status={status} />}</WithStatus>
    </Screen>
  );
}

function Table({ status }: { readonly status: ClusterStatus }) {
  const messages = useMessages(consoleMessages).nodes;
  const dir = useCluster(({ summary }) => summary.dir);
  const rows = useMemo(() => buildNodeRows(status), [status]);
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
          headers={[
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
          getSearchText={({ name, hostname = '', address, nodeAddress = '', roles = [], state }) =>
            [name, hostname, address, nodeAddress, ...roles, messages.states[state]].join(' ')
          }
          urgency={({ state, isCordoned, findings }) =>
            ['', 'warn', 'bad'].indexOf(nodeTones[state]) + Number(isCordoned) + (findings ? 2 : 0)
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
          <a href={routeToHash({ page: 'cluster', dir, step: 'node-status', node: name })}>{name}</a>
          {hostname !== name && <div className="quiet">{hostname}</div>}
        </td>
        <td>
          <NodeStateLabel row={row} />
        </td>
        <td>{roles.join(', ')}</td>
        <td className="mono">{nodeAddress}</td>
        <td className="mono long">{version}</td>
        <td>
          <CpuLoad usage={usage} />
        </td>
        <td>
          <ResourceUsage usage={usage} resource="memory" />
        </td>
        <td>
          <ResourceUsage usage={usage} resource="disk" />
        </td>
      </tr>
    );
  },
  // every status update creates new objects
  (previous, next) => JSON.stringify(previous) === JSON.stringify(next),
);
