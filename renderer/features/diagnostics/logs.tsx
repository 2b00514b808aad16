import { Checkbox, Select } from '@mantine/core';
import { useState } from 'react';
import { type ContainerName, formatContainerName, listServices } from '../../../shared/cluster/diagnostics/log-source.ts';
import type { HostStatus } from '../../../shared/cluster/status.ts';
import { useStream } from '../../api/use-stream.ts';
import { ProblemList } from '../../components/problem-card.tsx';
import { Screen } from '../../components/screen.tsx';
import { formatCount } from '../../locales/format.ts';
import { useLanguage, useMessages } from '../../locales/language.tsx';
import { consolePages } from '../../router/console-pages.ts';
import { goTo, useRoute } from '../../router/use-route.tsx';
import { useCluster, useClusterStore } from '../../store/use-cluster.tsx';
import { useLiveStatus } from '../../store/use-live-status.ts';
import { WithStatus } from '../console/with-status.tsx';
import { HostLog, initialLines } from './host-log.tsx';
import { TerminalButton } from './terminal-button.tsx';
import { diagnosticsMessages } from './words.ts';

/** The logs of the services and containers on one node. */
export function Logs() {
  const title = useMessages(consolePages.logs.title);
  const messages = useMessages(diagnosticsMessages);
  const route = useRoute();
  const hosts = useLiveStatus().snapshot?.status.hosts ?? [];
  const linkedHost = hosts.find(({ name }) => route.page === 'cluster' && name === route.node);
  const host = linkedHost ?? hosts.find(({ reached }) => reached) ?? hosts[0];
  return (
    <Screen
      layout="window"
      title={title}
      lead={messages.logsLead(formatCount(initialLines, useLanguage()))}
      headerExtra={host && <TerminalButton node={host.name} />}
    >
      <WithStatus>{() => host && <NodeLogs key={host.name} host={host} nodes={hosts.map(({ name }) => name)} />}</WithStatus>
    </Screen>
  );
}

function NodeLogs({ host: { name: node, roles = [] }, nodes }: { readonly host: HostStatus; readonly nodes: readonly string[] }) {
  const messages = useMessages(diagnosticsMessages);
  const store = useClusterStore();
  const dir = useCluster(({ summary }) => summary.dir);
  const [attempt, setAttempt] = useState(0);
  const [containers, setContainers] = useState<readonly ContainerName[]>([]);
  const [container, setContainer] = useState<ContainerName | undefined>(undefined);
  const hasMember = useLiveStatus().snapshot?.status.etcd.some(({ host }) => host === node) === true;
  const services = listServices({ master: roles.includes('master'), etcd: hasMember });
  const [service, setService] = useState<(typeof services)[number]>('kubelet');
  const [previous, setPrevious] = useState(false);
  // read when the list is opened, so that it is current
  const listing = useStream(
    attempt === 0 ? '' : `${node} ${attempt}`,
    (engine, signal) => engine['logs.containers']({ dir, node }, signal),
    (item) => (item.type === 'question' ? store.getState().showQuestion(item.question) : setContainers(item.containers)),
  );
  const choose = (value: string | null): void => {
    setContainer([...containers, container ?? []].flat().find((one) => formatContainerName(one) === value));
    setService(services.find((one) => one === value) ?? service);
    setPrevious(false);
  };
  const containerNames = new Set([...containers, container ?? []].flat().map(formatContainerName));
  return (
    <>
      {listing.state === 'failed' && <ProblemList problems={listing.problems} retry={() => setAttempt(attempt + 1)} />}
      <HostLog
        node={node}
        source={container ? { ...container, previous } : { service }}
        controls={
          <>
            {container && (
              <Checkbox
                size="xs"
                label={messages.previous}
                checked={previous}
                onChange={(event) => setPrevious(event.currentTarget.checked)}
              />
            )}
            <Select
              size="xs"
              aria-label={messages.node}
              searchable
              allowDeselect={false}
              limit={100}
              data={nodes}
              value={node}
              onChange={(name) => goTo({ page: 'cluster', dir, step: 'logs', node: name ?? node })}
            />
            <Select
              size="xs"
              className="log-choice"
              aria-label={messages.log}
              searchable
              allowDeselect={false}
              limit={300}
              data={[
                { group: messages.services, items: services },
                { group: messages.containers, items: [...containerNames] },
              ]}
              value={container ? formatContainerName(container) : service}
              onDropdownOpen={() => setAttempt(attempt + 1)}
              onChange={choose}
            />
          </>
        }
      />
    </>
  );
}
