import { Button } from '@mantine/core';
import { minorOf } from '../../../shared/catalog/upgrade-path.ts';
import type { ClusterStatus } from '../../../shared/cluster/status.ts';
import type { SavedBackup } from '../../../shared/contract/clusters.ts';
import { mayDo } from '../../../shared/operations/requests.ts';
import { useCall } from '../../api/use-call.ts';
import { Panel } from '../../components/panel.tsx';
import { Screen } from '../../components/screen.tsx';
import { Answer, Blank } from '../../components/states.tsx';
import { TablePanel } from '../../components/table-panel.tsx';
import { consoleWords } from '../../locales/console.ts';
import { ago, bytes, clock, day, moment } from '../../locales/format.ts';
import { useLanguage, useWords } from '../../locales/language.tsx';
import { networkWords } from '../../locales/network.ts';
import { offerOf } from '../../locales/operations.ts';
import { consolePages } from '../../router/console-pages.ts';
import { statusWords } from '../../locales/status.ts';
import { hashOf } from '../../router/route.ts';
import { useCluster, useDraft } from '../../store/use-cluster.tsx';
import { useLive } from '../../store/use-look.ts';
import { FlowButton } from './flow-button.tsx';
import { Mark } from './mark.tsx';

/** The backups page: those in the workspace, including those of a deleted cluster, and the scheduled ones on the masters. */
export function Backups() {
  const title = useWords(consolePages.backups.title);
  const messages = useWords(consoleWords).backups;
  const language = useLanguage();
  const { dir, stands: isDeployed, run } = useCluster(({ summary }) => summary);
  const status = useLive().seen?.status;
  const [backups, refetch] = useCall(`${dir} ${run?.id ?? ''} ${run?.outcome ?? ''}`, (engine, signal) =>
    engine['backups.list']({ dir }, signal),
  );
  const clusterExists = isDeployed && status?.state.kind !== 'absent';
  return (
    <Screen
      title={title}
      lead={messages.lead}
      aside={
        clusterExists && (
          <FlowButton
            variant="filled"
            disabled={status !== undefined && !mayDo(status.state.kind, 'back-up')}
            flow={(name) => ({ operation: 'back-up', name })}
          >
            {offerOf('back-up', language)}
          </FlowButton>
        )
      }
    >
      {clusterExists ? <Schedule scheduled={status?.scheduled} /> : <p className="banner">{messages.deployFirst}</p>}
      <Answer of={backups} again={refetch}>
        {(saved) =>
          saved.length === 0 ? <Blank title={messages.none} /> : <BackupTable backups={saved} mayRestore={clusterExists} />
        }
      </Answer>
    </Screen>
  );
}

/** The backup schedule as it was applied, regardless of the draft. */
function Schedule({ scheduled }: Pick<ClusterStatus, 'scheduled'>) {
  const messages = useWords(consoleWords).backups;
  const statusLabels = useWords(statusWords);
  const networkLabels = useWords(networkWords);
  const language = useLanguage();
  const dir = useCluster(({ summary }) => summary.dir);
  const applied = useCluster(({ record }) => record?.spec.backup);
  const { latest, unknown, overdue } = scheduled ?? {};
  return (
    <Panel
      title={networkLabels.backup}
      aside={
        <span className="buttons">
          {latest && (
            <FlowButton flow={(name) => ({ operation: 'back-up', name, fetch: true })}>{statusLabels.fetchBackup}</FlowButton>
          )}
          <Button
            size="xs"
            variant="default"
            component="a"
            href={hashOf({ page: 'cluster', dir, step: 'network', field: 'backup.interval' })}
          >
            {messages.changeSchedule}
          </Button>
        </span>
      }
    >
      <p>
        {applied
          ? messages.schedule(networkLabels.everyHours(Number.parseInt(applied.interval, 10)), applied.retention)
          : messages.noSchedule}
      </p>
      {scheduled && (
        <p className="quiet">
          {latest
            ? statusLabels.scheduled(moment(latest.at, language), latest.host)
            : unknown === undefined && statusLabels.noScheduled}{' '}
          {unknown && statusLabels.scheduledUnknown(unknown.join(', '))}{' '}
          {overdue && <Mark as="warn">{statusLabels.overdue}</Mark>}
        </p>
      )}
    </Panel>
  );
}

function BackupTable({ backups, mayRestore }: { readonly backups: readonly SavedBackup[]; readonly mayRestore: boolean }) {
  const messages = useWords(consoleWords).backups;
  const language = useLanguage();
  const cluster = useCluster(({ summary }) => summary.name);
  const formatTimestamp = (at: number) => `${day(at, language)} ${clock(at, language)}`;
  const restoreLabel = offerOf('restore', language);
  const currentMinor = minorOf(useDraft((draft) => draft.kubernetes));
  const isInUpgrade = useCluster(({ summary }) => summary.condition?.kind === 'upgrade-paused');
  const isOlderMinor = (version: string): boolean => minorOf(version) < currentMinor;
  const hasActions = mayRestore || backups.some(({ kubernetes }) => isOlderMinor(kubernetes));
  return (
    <TablePanel
      title={messages.saved}
      heads={[
        messages.made,
        'Kubernetes',
        { right: messages.nodes },
        { right: messages.size },
        messages.testRestore,
        messages.folder,
        ...(hasActions ? [{ right: messages.action }] : []),
      ]}
      rows={backups}
      textOf={({ at, name }) => `${formatTimestamp(at)} ${name}`}
    >
      {({ name, at, kubernetes, nodes, size, tested, former, path }) => (
        <tr key={name}>
          <td className="number">
            {formatTimestamp(at)} {former && <span className="chip">{messages.former}</span>}
            <div className="quiet">{ago(Date.now() - at, language)}</div>
          </td>
          <td className="mono">{kubernetes}</td>
          <td className="right number">{nodes}</td>
          <td className="right number">{bytes(size, language)}</td>
          <td>
            <Mark as={tested ? '' : 'warn'}>{tested ? messages.passed : messages.untested}</Mark>
          </td>
          <td className="mono whole" title={path}>
            backups/{name}
          </td>
          {hasActions && (
            <td className="right">
              {mayRestore && !isOlderMinor(kubernetes) && (
                <FlowButton
                  label={`${restoreLabel} ${formatTimestamp(at)}`}
                  flow={(requestedAt) => ({ operation: 'restore', backup: name, ordered: requestedAt, cluster })}
                >
                  {restoreLabel}
                </FlowButton>
              )}{' '}
              {(isOlderMinor(kubernetes) || (isInUpgrade && minorOf(kubernetes) === currentMinor)) && (
                <FlowButton
                  variant="outline"
                  label={`${messages.rollBack.offer} ${formatTimestamp(at)}`}
                  flow={() => ({ operation: 'roll-back', backup: name, version: kubernetes })}
                >
                  {messages.rollBack.offer}
                </FlowButton>
              )}
            </td>
          )}
        </tr>
      )}
    </TablePanel>
  );
}
