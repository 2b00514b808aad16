import { Button } from '@mantine/core';
import { type ReactNode, useState } from 'react';
import { parseBackupTime } from '../../../shared/cluster/backups/backup.ts';
import type { ClusterStatus } from '../../../shared/cluster/status.ts';
import type { Output } from '../../../shared/contract/engine-api.ts';
import { useAction } from '../../api/use-action.ts';
import { ProblemList } from '../../components/problem-card.tsx';
import { TablePanel } from '../../components/table-panel.tsx';
import { formatDayAndTime } from '../../locales/format.ts';
import { useLanguage, useMessages } from '../../locales/language.tsx';
import { statusPageMessages } from '../../locales/status.ts';
import { useClusterStore } from '../../store/use-cluster.tsx';
import { OperationButton } from './operation-button.tsx';
import { StatusLabel } from './status-label.tsx';
import { pageMessages } from './words.ts';

/** The newest snapshot that the timers have saved, and on request all of them. Fetching one makes it a backup. */
export function useScheduledSnapshots(scheduled: ClusterStatus['scheduled']): Readonly<Record<'summary' | 'table', ReactNode>> {
  const { latest, unknown: unreadableMasters, overdue } = scheduled ?? {};
  const messages = useMessages(pageMessages).snapshots;
  const statusLabels = useMessages(statusPageMessages);
  const language = useLanguage();
  const store = useClusterStore();
  const [listed, setListed] = useState<Extract<Output<'status.snapshots'>, { type: 'snapshots' }>>();
  const list = useAction(async (engine, signal) => {
    for await (const item of engine['status.snapshots']({ dir: store.getState().summary.dir }, signal))
      if (item.type === 'question') store.getState().showQuestion(item.question);
      else setListed(item);
  });
  const summary = scheduled && (
    <div className="stack">
      <p className="quiet">
        {latest
          ? statusLabels.scheduled(formatDayAndTime(latest.at, language), latest.host)
          : unreadableMasters === undefined && statusLabels.noScheduled}{' '}
        {unreadableMasters && statusLabels.scheduledUnknown(unreadableMasters.join(', '))}{' '}
        {overdue && <StatusLabel tone="warn">{statusLabels.overdue}</StatusLabel>}
      </p>
      {latest && (
        <span className="buttons">
          <OperationButton buildRequest={(name) => ({ operation: 'back-up', name, fetch: true })}>
            {statusLabels.fetchBackup}
          </OperationButton>
          <Button size="xs" variant="default" loading={list.busy} onClick={() => list.run()}>
            {messages.list}
          </Button>
        </span>
      )}
      <ProblemList problems={[...list.problems, ...(listed?.problems ?? [])]} />
    </div>
  );
  const table = listed && (
    <TablePanel
      title={messages.title}
      headers={[messages.taken, statusLabels.host, { right: messages.action }]}
      rows={listed.snapshots}
      limit={10}
    >
      {({ name: snapshot, host }) => (
        <tr key={`${snapshot} ${host}`}>
          <td className="number">{formatDayAndTime(parseBackupTime(snapshot), language)}</td>
          <td className="mono">{host}</td>
          <td className="right">
            <OperationButton
              label={`${messages.fetch} ${snapshot} ${host}`}
              buildRequest={(name) => ({ operation: 'back-up', name, fetch: true, snapshot })}
            >
              {messages.fetch}
            </OperationButton>
          </td>
        </tr>
      )}
    </TablePanel>
  );
  return { summary, table };
}
