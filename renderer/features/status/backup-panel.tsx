import { Button, Menu } from '@mantine/core';
import { backedUpIn, type ClusterStatus } from '../../../shared/cluster/status.ts';
import { nameAt } from '../../../shared/operations/backup/backup.ts';
import { mayDo, type OperationRequest } from '../../../shared/operations/requests.ts';
import { mostWithoutFilter } from '../../components/filter.ts';
import { useLongList } from '../../components/long-list.tsx';
import { Panel } from '../../components/panel.tsx';
import { clock, day } from '../../locales/format.ts';
import { useLanguage, useWords } from '../../locales/language.tsx';
import { offerOf } from '../../locales/operations.ts';
import { statusWords } from '../../locales/status.ts';
import { useCluster } from '../../store/use-cluster.tsx';

/** The time of the latest backup, and buttons for backup and restore. */
export function BackupPanel({
  status,
  begin,
}: {
  readonly status: Pick<ClusterStatus, 'backups' | 'scheduled' | 'state'>;
  readonly begin: (request: OperationRequest) => void;
}) {
  const { backups, scheduled, state } = status;
  const backedUp = backedUpIn(status);
  const words = useWords(statusWords);
  const language = useLanguage();
  const { name } = useCluster(({ summary }) => summary);
  const now = () => nameAt(new Date());
  const timeIn = (at: number) => `${day(at, language)} ${clock(at, language)}`;
  const { shown, filter, more } = useLongList(backups, { first: mostWithoutFilter, textOf: ({ at }) => timeIn(at) });
  return (
    <Panel
      title={words.backup}
      aside={
        <span className="buttons">
          {backups.length > 0 && mayDo(state.kind, 'restore') && state.kind !== 'absent' && (
            <Menu position="bottom-end">
              <Menu.Target>
                <Button size="xs" variant="default">
                  {offerOf('restore', language)}
                </Button>
              </Menu.Target>
              <Menu.Dropdown mah={320} style={{ overflowY: 'auto' }}>
                {filter}
                {shown.map(({ name: backup, at, former }) => (
                  <Menu.Item
                    key={backup}
                    onClick={() => begin({ operation: 'restore', backup, ordered: now(), cluster: name })}
                    rightSection={former && <span className="chip">{words.formerCluster}</span>}
                  >
                    {timeIn(at)}
                  </Menu.Item>
                ))}
                {more}
              </Menu.Dropdown>
            </Menu>
          )}
          {scheduled?.latest !== undefined && mayDo(state.kind, 'back-up') && (
            <Button size="xs" variant="default" onClick={() => begin({ operation: 'back-up', name: now(), fetch: true })}>
              {words.fetchBackup}
            </Button>
          )}
          {mayDo(state.kind, 'back-up') && (
            <Button size="xs" variant="default" onClick={() => begin({ operation: 'back-up', name: now() })}>
              {offerOf('back-up', language)}
            </Button>
          )}
        </span>
      }
    >
      <p className="quiet">
        {backedUp !== undefined && `${words.latestBackup} ${timeIn(backedUp)}`}
        {backedUp === undefined && (backups.length === 0 ? words.noBackup : words.onlyFormer)}
      </p>
      {state.kind === 'absent' && <p className="quiet">{words.deployFirst}</p>}
      {scheduled !== undefined && (
        <p className="quiet">
          {scheduled.latest === undefined
            ? scheduled.unknown === undefined && words.noScheduled
            : words.scheduled(timeIn(scheduled.latest.at), scheduled.latest.host)}{' '}
          {scheduled.overdue && <span className="chip warn">{words.overdue}</span>}
        </p>
      )}
      {scheduled?.unknown !== undefined && <p className="quiet">{words.scheduledUnknown(scheduled.unknown.join(', '))}</p>}
    </Panel>
  );
}
