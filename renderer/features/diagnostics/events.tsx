import type { KubernetesEvent } from '../../../shared/cluster/diagnostics/failures.ts';
import { Panel } from '../../components/panel.tsx';
import { TablePanel } from '../../components/table-panel.tsx';
import { formatDayAndTime } from '../../locales/format.ts';
import { useLanguage, useMessages } from '../../locales/language.tsx';
import { StatusLabel } from '../console/status-label.tsx';
import { ListCount, PodLink } from './failing-pods.tsx';
import { diagnosticsMessages } from './words.ts';

/** An event. Its object may be omitted if all events in the table are about the same one. */
type Row = Omit<KubernetesEvent, 'kind' | 'namespace' | 'name'> & Partial<Pick<KubernetesEvent, 'kind' | 'namespace' | 'name'>>;

/** Kubernetes' events, newest first. */
export function Events({
  title,
  events,
  count = events.length,
  showsObject = false,
}: {
  readonly title: string;
  readonly events: readonly Row[];
  readonly count?: number;
  readonly showsObject?: boolean;
}) {
  const messages = useMessages(diagnosticsMessages);
  const language = useLanguage();
  if (events.length === 0)
    return (
      <Panel title={title}>
        <p className="quiet">{messages.noEvents}</p>
      </Panel>
    );
  return (
    <TablePanel
      title={title}
      headerExtra={<ListCount shown={events.length} count={count} />}
      headers={[
        messages.lastSeen,
        messages.reason,
        ...(showsObject ? [messages.object] : []),
        messages.message,
        { right: messages.count },
      ]}
      rows={events}
    >
      {({ at, isWarning, reason, kind, namespace = '', name = '', message, count: times }, index) => (
        <tr key={index}>
          <td className="number whole">{at === undefined ? '–' : formatDayAndTime(at, language)}</td>
          <td>
            <StatusLabel tone={isWarning && !showsObject ? 'warn' : ''}>{reason}</StatusLabel>
          </td>
          {showsObject && (
            <td className="mono long event-object">
              <span className="quiet">
                {kind} {namespace && `${namespace}/`}
              </span>
              {kind === 'Pod' ? <PodLink namespace={namespace} name={name} /> : name}
            </td>
          )}
          <td className={showsObject ? 'long' : 'long rest'}>{message}</td>
          <td className="right number">{times}</td>
        </tr>
      )}
    </TablePanel>
  );
}
