import type { RunSummary } from '../../../shared/contract/runs.ts';
import { runTitles } from '../../../shared/operations/requests.ts';
import { useCall } from '../../api/use-call.ts';
import { Screen } from '../../components/screen.tsx';
import { QueryResult, EmptyState } from '../../components/states.tsx';
import { SyncButton } from '../../components/sync-button.tsx';
import { TablePanel } from '../../components/table-panel.tsx';
import { handoverMessages } from '../../locales/handover.ts';
import { runPageMessages } from '../../locales/run.ts';
import { formatDayAndTime, formatTimeSpan } from '../../locales/format.ts';
import { useLanguage, useMessages } from '../../locales/language.tsx';
import { consolePages } from '../../router/console-pages.ts';
import { routeToHash } from '../../router/route.ts';
import { useCluster } from '../../store/use-cluster.tsx';
import { NotifyPanel } from '../cluster/notify-panel.tsx';

/** The history page: all runs, the latest first, and the webhook that is notified when one ends. */
export function History() {
  const title = useMessages(consolePages.history.title);
  const messages = useMessages(handoverMessages);
  const { dir, run, stands: isDeployed, adopted } = useCluster(({ summary }) => summary);
  const [runs, refetch] = useCall(`${dir} ${run?.id ?? ''} ${run?.outcome ?? ''}`, (engine, signal) =>
    engine['runs.list']({ dir }, signal),
  );
  return (
    <Screen title={title} headerExtra={isDeployed && !adopted && <SyncButton variant="default" onSynced={refetch} />}>
      <QueryResult query={runs} onRetry={refetch}>
        {(list) => (list.length === 0 ? <EmptyState title={messages.noRuns} /> : <Runs dir={dir} runs={list} />)}
      </QueryResult>
      <NotifyPanel dir={dir} />
    </Screen>
  );
}

const tones = { success: 'ok', failed: 'bad', cancelled: 'warn', live: 'run', paused: 'warn', interrupted: 'warn' } as const;

function Runs({ dir, runs }: { readonly dir: string; readonly runs: readonly RunSummary[] }) {
  const messages = useMessages(handoverMessages);
  const runLabels = useMessages(runPageMessages);
  const language = useLanguage();
  const latest = useCluster(({ summary }) => summary.run);
  const runOutcome = ({ id, outcome, live }: RunSummary): keyof typeof tones =>
    latest?.id === id && latest.paused === true ? 'paused' : (outcome ?? (live ? 'live' : 'interrupted'));
  // the first release did not store a run's operation
  const runLabel = (run: RunSummary) => (run.operation === undefined ? messages.unnamedRun : runTitles(run, language).name);
  return (
    <TablePanel
      title={messages.runs}
      headers={[messages.operation, messages.started, messages.duration, messages.outcome]}
      rows={runs}
      getSearchText={(run) =>
        [runLabel(run), ...(run.nodes ?? []), formatDayAndTime(run.startedAt, language), messages.outcomes[runOutcome(run)]].join(
          ' ',
        )
      }
    >
      {(run) => (
        <tr key={run.id}>
          <td>
            <a href={routeToHash({ page: 'cluster', dir, ...(run === runs[0] ? { step: 'deploy' } : { run: run.id }) })}>
              {runLabel(run)}
            </a>
          </td>
          <td className="number">{formatDayAndTime(run.startedAt, language)}</td>
          <td className="number">
            {run.finishedAt === undefined ? '–' : formatTimeSpan(run.finishedAt - run.startedAt, language)}
          </td>
          <td>
            <span className={`chip ${tones[runOutcome(run)]}`}>{messages.outcomes[runOutcome(run)]}</span>{' '}
            {run.skipped !== undefined && <span className="chip warn">{runLabels.skipped(run.skipped.length)}</span>}
          </td>
        </tr>
      )}
    </TablePanel>
  );
}
