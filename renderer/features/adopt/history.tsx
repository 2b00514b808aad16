import { runTitles } from '../../../shared/operations/requests.ts';
import { useCall } from '../../api/use-call.ts';
import { TablePanel } from '../../components/table-panel.tsx';
import { formatDayAndTime } from '../../locales/format.ts';
import { handoverMessages } from '../../locales/handover.ts';
import { useLanguage, useMessages } from '../../locales/language.tsx';

/** An adopted cluster's runs, the latest first. */
export function AdoptedHistory({ dir, round }: { readonly dir: string; readonly round: number }) {
  const messages = useMessages(handoverMessages);
  const language = useLanguage();
  const [runs] = useCall(`${dir} ${round}`, (engine, signal) => engine['runs.list']({ dir }, signal));
  if (runs.state !== 'answered' || runs.answer.length === 0) return null;
  const headers = [messages.operation, messages.started, messages.outcome];
  return (
    <TablePanel title={messages.runs} headers={headers} rows={runs.answer} limit={10}>
      {(run) => (
        <tr key={run.id}>
          <td>{runTitles(run, language).name}</td>
          <td>{formatDayAndTime(run.startedAt, language)}</td>
          <td>{messages.outcomes[run.outcome ?? (run.live ? 'live' : 'interrupted')]}</td>
        </tr>
      )}
    </TablePanel>
  );
}
