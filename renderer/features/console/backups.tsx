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

/** The backups in the workspace, also those of a deleted cluster, and the masters' own. */
export function Backups() {
  const title = useWords(consolePages.backups.title);
  const words = useWords(consoleWords).backups;
  const language = useLanguage();
  const { dir, stands, run } = useCluster(({ summary }) => summary);
  const status = useLive().seen?.status;
  const [backups, again] = useCall(`${dir} ${run?.id ?? ''} ${run?.outcome ?? ''}`, (engine, signal) =>
    engine['backups.list']({ dir }, signal),
  );
  const isThere = stands && status?.state.kind !== 'absent';
  return (
    <Screen
      title={title}
      lead={words.lead}
      aside={
        isThere && (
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
      {isThere ? <Schedule scheduled={status?.scheduled} /> : <p className="banner">{words.deployFirst}</p>}
      <Answer of={backups} again={again}>
        {(list) => (list.length === 0 ? <Blank title={words.none} /> : <Saved backups={list} mayRestore={isThere} />)}
      </Answer>
    </Screen>
  );
}

/** As it was applied, whatever the draft says. */
function Schedule({ scheduled }: Pick<ClusterStatus, 'scheduled'>) {
  const words = useWords(consoleWords).backups;
  const told = useWords(statusWords);
  const named = useWords(networkWords);
  const language = useLanguage();
  const dir = useCluster(({ summary }) => summary.dir);
  const applied = useCluster(({ record }) => record?.spec.backup);
  const { latest, unknown, overdue } = scheduled ?? {};
  return (
    <Panel
      title={named.backup}
      aside={
        <span className="buttons">
          {latest && <FlowButton flow={(name) => ({ operation: 'back-up', name, fetch: true })}>{told.fetchBackup}</FlowButton>}
          <Button
            size="xs"
            variant="default"
            component="a"
            href={hashOf({ page: 'cluster', dir, step: 'network', field: 'backup.interval' })}
          >
            {words.changeSchedule}
          </Button>
        </span>
      }
    >
      <p>
        {applied ? words.schedule(named.everyHours(Number.parseInt(applied.interval, 10)), applied.retention) : words.noSchedule}
      </p>
      {scheduled && (
        <p className="quiet">
          {latest ? told.scheduled(moment(latest.at, language), latest.host) : unknown === undefined && told.noScheduled}{' '}
          {unknown && told.scheduledUnknown(unknown.join(', '))} {overdue && <Mark as="warn">{told.overdue}</Mark>}
        </p>
      )}
    </Panel>
  );
}

function Saved({ backups, mayRestore }: { readonly backups: readonly SavedBackup[]; readonly mayRestore: boolean }) {
  const words = useWords(consoleWords).backups;
  const language = useLanguage();
  const cluster = useCluster(({ summary }) => summary.name);
  const timeOf = (at: number) => `${day(at, language)} ${clock(at, language)}`;
  const offer = offerOf('restore', language);
  const present = minorOf(useDraft((draft) => draft.kubernetes));
  const isInUpgrade = useCluster(({ summary }) => summary.condition?.kind === 'upgrade-paused');
  const isEarlier = (version: string): boolean => minorOf(version) < present;
  const hasActions = mayRestore || backups.some(({ kubernetes }) => isEarlier(kubernetes));
  return (
    <TablePanel
      title={words.saved}
      heads={[
        words.made,
        'Kubernetes',
        { right: words.nodes },
        { right: words.size },
        words.testRestore,
        words.folder,
        ...(hasActions ? [{ right: words.action }] : []),
      ]}
      rows={backups}
      textOf={({ at, name }) => `${timeOf(at)} ${name}`}
    >
      {({ name, at, kubernetes, nodes, size, tested, former, path }) => (
        <tr key={name}>
          <td className="number">
            {timeOf(at)} {former && <span className="chip">{words.former}</span>}
            <div className="quiet">{ago(Date.now() - at, language)}</div>
          </td>
          <td className="mono">{kubernetes}</td>
          <td className="right number">{nodes}</td>
          <td className="right number">{bytes(size, language)}</td>
          <td>
            <Mark as={tested ? '' : 'warn'}>{tested ? words.passed : words.untested}</Mark>
          </td>
          <td className="mono whole" title={path}>
            backups/{name}
          </td>
          {hasActions && (
            <td className="right">
              {mayRestore && !isEarlier(kubernetes) && (
                <FlowButton
                  label={`${offer} ${timeOf(at)}`}
                  flow={(ordered) => ({ operation: 'restore', backup: name, ordered, cluster })}
                >
                  {offer}
                </FlowButton>
              )}{' '}
              {(isEarlier(kubernetes) || (isInUpgrade && minorOf(kubernetes) === present)) && (
                <FlowButton
                  variant="outline"
                  label={`${words.rollBack.offer} ${timeOf(at)}`}
                  flow={() => ({ operation: 'roll-back', backup: name, version: kubernetes })}
                >
                  {words.rollBack.offer}
                </FlowButton>
              )}
            </td>
          )}
        </tr>
      )}
    </TablePanel>
  );
}
